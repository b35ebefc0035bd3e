// How a member treats a disk that is slow or full.
import type { Wal } from '../wal/wal.ts';

/** Whether Raft's output must stay in the core for the moment. */
export type HoldsOutput = (writer: { readonly isWriting: boolean }) => boolean;

/** As in etcd's loop, the output waits while the log is written. So heartbeats wait for a slow disk too. */
export const whileWriting: HoldsOutput = ({ isWriting }) => isWriting;

/** The mitigation `heartbeats-skip-disk`. Votes and acknowledgements still wait until they are durable. */
export const neverHolds: HoldsOutput = () => false;

export interface FullDisk {
  /** Whether the writes that add data are refused. */
  refusesGrowth(wal: Wal): boolean;
  /** A log segment or a snapshot has found no space. */
  noticed(raiseNoSpace: () => void): void;
}

/** As in etcd, the member goes on until a write fails, and then exits. */
export const writeUntilFailure: FullDisk = {
  refusesGrowth: () => false,
  noticed() {},
};

/** The mitigation `full-disk-alarm`. */
export const alarmWhenFull: FullDisk = {
  refusesGrowth: (wal) => wal.full,
  noticed: (raiseNoSpace) => raiseNoSpace(),
};
