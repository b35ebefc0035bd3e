import type { Member } from '../cluster/lab-cluster.ts';
import type { FaultStep } from './plan.ts';
import type { FaultRequest } from './request.ts';

/**
 * A fault as its cluster has recorded it, whoever began it. Daemons read their part of it at each start, and
 * `fault list`, `status`, the console and the stories of runs all show it.
 */
export interface FaultRecord {
  readonly id: string;
  readonly request: FaultRequest;
  /** The creator, for display. */
  readonly owner: string;
  /** Milliseconds since the Unix epoch. */
  readonly startedAt: number;
  /** When it will end, or has ended. */
  readonly endsAt: number;
  /** The steps that were performed, or are about to be. */
  readonly steps: readonly { readonly step: FaultStep }[];
  /** The daemons just before it, which say what `store-leader` and the like meant. Absent where no run can play. */
  readonly members?: readonly Member[];
}

/** The faults of a cluster. One that is begun here ends with this process at the latest. */
export interface Faults {
  begin(request: FaultRequest): Promise<FaultRecord>;
  /** Does nothing if the fault has ended. */
  end(id: string): Promise<void>;
  /** Those in force and those that have ended, oldest first. */
  recorded(): readonly FaultRecord[];
  /** @returns undefined if that is not known */
  hitsOf(fault: FaultRecord): Promise<number | undefined>;
}

export const stepsOf = (faults: readonly Pick<FaultRecord, 'steps'>[]): readonly FaultStep[] =>
  faults.flatMap(({ steps }) => steps.map(({ step }) => step));
