import { isMitigated, type Mitigated } from '@wherry/daemon';
import { FileSize, LiveDataSize, readSavedSize } from '../replica/database-size.ts';
import {
  alarmWhenFull,
  type FullDisk,
  type HoldsOutput,
  neverHolds,
  whileWriting,
  writeUntilFailure,
} from '../replica/disk-rules.ts';
import { RefuseAtOnce, WaitForTimeout } from '../replica/leader-loss.ts';
import type { ReplicaOptions, ReplicaParts } from '../replica/options.ts';
import type { Replica } from '../replica/replica.ts';
import type { Disk } from '../wal/disk.ts';
import { caughtUp } from './start-and-stop.ts';

/** The parts of a member that its mitigations replace. */
export interface FailureParts {
  readonly options: Pick<ReplicaOptions, 'earlyElection'>;
  readonly holdsOutput: HoldsOutput;
  readonly fullDisk: FullDisk;
  readonly LeaderLoss: NonNullable<ReplicaParts['LeaderLoss']>;
  readonly openDatabaseSize: (disk: Disk) => Promise<NonNullable<ReplicaParts['databaseSize']>>;
  /** Resolves when a member that has just started may serve clients. */
  readonly mayServe: (replica: Replica) => Promise<void>;
}

const atOnce = (): Promise<void> => Promise.resolve();

const openFileSize: FailureParts['openDatabaseSize'] = async (disk) => {
  const savedBytes = await readSavedSize(disk);
  return (parts) => new FileSize(parts, savedBytes);
};

const openLiveDataSize: FailureParts['openDatabaseSize'] = async () => (parts) => new LiveDataSize(parts);

export function failureParts(host: Mitigated): FailureParts {
  const leaderOnly = isMitigated(host, 'leader-only');
  return {
    options: { earlyElection: isMitigated(host, 'early-election') },
    holdsOutput: isMitigated(host, 'heartbeats-skip-disk') ? neverHolds : whileWriting,
    fullDisk: isMitigated(host, 'full-disk-alarm') ? alarmWhenFull : writeUntilFailure,
    LeaderLoss: leaderOnly ? RefuseAtOnce : WaitForTimeout,
    openDatabaseSize: isMitigated(host, 'quota-counts-live-data') ? openLiveDataSize : openFileSize,
    mayServe: leaderOnly ? atOnce : caughtUp,
  };
}
