// What a daemon reads of its cluster's record of faults, and what it adds to it.
import type { Fault } from './fault.ts';

/** What a fault has done in all processes of one daemon. */
export interface Tally {
  readonly hits: number;
  /** The requests that count towards a client fault's `times` or `writes`. */
  readonly counted: number;
}

/** The part of a fault that one daemon applies. Its times are in milliseconds since the Unix epoch. */
export interface RecordedFault {
  readonly id: string;
  readonly fault: Fault;
  readonly owner: string;
  readonly startedAt: number;
  readonly endsAt: number;
}

/** These records outlast the daemon's processes. */
export interface FaultRecords {
  /** Returns the faults in force, the oldest first. */
  inForce(): readonly RecordedFault[];
  /** @returns undefined if nothing was counted */
  readTally(id: string): Tally | undefined;
  writeTally(id: string, tally: Tally): void;
}

/** A fault of the cluster, as far as daemons read it. The lab has the whole type. */
export interface ClusterFault extends Omit<RecordedFault, 'fault'> {
  readonly steps: readonly {
    readonly step: { readonly act: string; readonly member?: string; readonly fault?: Fault };
  }[];
}

/** The ID by which a daemon knows one step of a fault. */
export const faultStepId = (fault: string, index: number): string => `${fault}.${index}`;

/** The parts of these faults that a daemon applies itself. */
export function faultsOfDaemon(faults: readonly ClusterFault[], daemon: string): readonly RecordedFault[] {
  return faults.flatMap(({ id, owner, startedAt, endsAt, steps }) =>
    steps.flatMap(({ step: { member, fault } }, index) =>
      member === daemon && fault !== undefined ? { id: faultStepId(id, index), fault, owner, startedAt, endsAt } : [],
    ),
  );
}
