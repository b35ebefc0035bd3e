import type { Job, Pod, Stored } from '@wherry/api';
import type { Owner } from '../../pods/ownership.ts';
import type { Failure } from './failures.ts';

export interface JobInput {
  readonly job: Job;
  readonly owner: Owner;
  /** The pods that the Job owns. */
  readonly pods: readonly Stored<Pod>[];
  /** The failures that the previous plan has left. */
  readonly failures: readonly Failure[];
  readonly nowMs: number;
  /** `nowMs` in RFC 3339. */
  readonly now: string;
}

/** The input, with the latest failures and the counts that all steps of the plan share. */
export interface JobView extends JobInput {
  readonly indexed: boolean;
  readonly active: readonly Stored<Pod>[];
  readonly terminating: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: ReadonlySet<number>;
  readonly failedIndexes: ReadonlySet<number> | undefined;
  /** The last failed pod of each index that awaits a replacement, under backoffLimitPerIndex. */
  readonly lastFailed: ReadonlyMap<number, Stored<Pod>>;
}
