import type { Member } from '../members/member.ts';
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
  /** When the fault will end, or has ended. */
  readonly endsAt: number;
  /** The steps that were performed, or are about to be. */
  readonly steps: readonly { readonly step: FaultStep }[];
  /** The daemons just before it, which say what `store-leader` and the like meant. */
  readonly members?: readonly Member[];
}

export interface FaultPlan extends Pick<FaultRecord, 'members'> {
  readonly steps: readonly FaultStep[];
}

export interface FaultOwner {
  readonly name: string;
  /** Whether the fault ends with this process. */
  readonly bound: boolean;
}

/** A cluster's record of its faults. */
export interface Faults {
  /** @throws Error if it cannot be planned, or a step fails. The steps before that one are undone */
  begin(request: FaultRequest, owner: FaultOwner): Promise<FaultRecord>;
  /**
   * Does nothing if the fault has ended.
   * @throws Error if it cannot be undone now; it stays listed
   */
  end(id: string): Promise<void>;
  /** Lists the faults that have not been undone, oldest first. One that is due holds nothing, and should have ended. */
  listed(): readonly (FaultRecord & { readonly isDue: boolean })[];
  /** The IDs of those whose records cannot be read. */
  damaged(): readonly string[];
  /** Lists the faults that are in force and those that have ended, oldest first. */
  recorded(): readonly FaultRecord[];
  /** @returns undefined if that is not known */
  hitsOf(fault: FaultRecord): Promise<number | undefined>;
}

export const stepsOf = (faults: readonly Pick<FaultRecord, 'steps'>[]): readonly FaultStep[] =>
  faults.flatMap(({ steps }) => steps.map(({ step }) => step));
