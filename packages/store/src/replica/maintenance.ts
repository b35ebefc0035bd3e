import type { LogIndex } from '../raft/types.ts';
import type { Wal } from '../wal/wal.ts';
import type { DatabaseSize } from './database-size.ts';
import type { TaskQueue } from './loop/task-queue.ts';
import type { Snapshots, State } from './snapshots.ts';

/** Compaction and defragmentation per event loop iteration: about a millisecond. */
const PRUNE_STEPS = 1_000;
const DEFRAGMENT_VERSIONS = 500;

export interface MaintenanceParts {
  readonly wal: Wal;
  readonly snapshots: Snapshots;
  readonly tasks: TaskQueue;
  readonly database: DatabaseSize;
  /** The last entry of the log that the member started with. */
  readonly recoveredIndex: LogIndex;
  readonly state: () => State;
  readonly applied: () => LogIndex;
  /** The entry by which the last member has joined the running cluster; 0 if none has. */
  readonly joinedAt: () => LogIndex;
  readonly takeSnapshot: () => void;
  readonly diskIsFull: () => void;
  /** Does nothing once the member has stopped. */
  readonly guard: (work: () => void) => void;
}

/** Periodic work on every member: snapshots, compaction, defragmentation and recovery from a full disk. */
export class Maintenance {
  readonly #parts: MaintenanceParts;
  #pruning = false;

  constructor(parts: MaintenanceParts) {
    this.#parts = parts;
  }

  tick(): void {
    const { wal, snapshots, state, applied, takeSnapshot, diskIsFull, database, recoveredIndex } = this.#parts;
    if (wal.full) {
      // Without the alarm, the leader would keep replicating writes that add data.
      diskIsFull();
      wal.retryPreallocation();
    }
    const { mvcc } = state();
    // As with etcd, a new member starts from a snapshot, which must have it as a member.
    const isAwaited = this.#parts.joinedAt() > snapshots.last;
    if (snapshots.isDue(applied(), mvcc.sizeBytes, isAwaited)) {
      takeSnapshot();
    }
    if (!snapshots.taking) {
      mvcc.defragment(DEFRAGMENT_VERSIONS);
    }
    this.#prune();
    if (applied() >= recoveredIndex && !this.#pruning && !snapshots.taking) {
      database.measure();
    }
  }

  /** Runs one compaction step per event loop iteration until none is left. */
  #prune(): void {
    const { snapshots, tasks, state, guard } = this.#parts;
    if (this.#pruning || snapshots.taking || state().mvcc.prune(PRUNE_STEPS)) {
      return;
    }
    this.#pruning = true;
    tasks.add(() => {
      this.#pruning = false;
      guard(() => this.#prune());
    });
  }
}
