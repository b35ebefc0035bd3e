// The terms in which a measured time is explained.
import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';

/** Something that happened, with what the record says of who did it and what they had read. */
export interface Point {
  readonly atMs: number;
  /** The daemons of which one did it. */
  readonly lanes: readonly string[];
  /** Whose work it was, as in a plan's record. */
  readonly controller?: string | undefined;
  readonly key?: string | undefined;
  /** The revisions that it had read, or that woke it. */
  readonly revisions?: readonly string[];
  /** The objects whose last write it answers, where no revision tells. */
  readonly objects?: readonly string[];
  /** Who has sent its request. */
  readonly user?: string | undefined;
  /** Set while the point is that event itself, and no wait before it. */
  readonly event?: TimelineEvent | undefined;
  /** It is the start or the end of this step of the experiment. */
  readonly step?: { readonly of: ExplainedStep; readonly edge: 'start' | 'end' } | undefined;
}

/** What a point had to wait for: a wait, or another point. */
export interface Cause {
  /** When it was over. */
  readonly atMs: number;
  readonly wait?: RecordedWait;
  /** Where the chain goes on. After a wait that has none, it goes on at the wait's start. */
  readonly point?: Point;
}

export interface ExplainedStep {
  readonly startedMs: number;
  readonly endedMs: number;
  /** Whether it does something to the cluster, and whether that can be to end a fault. */
  readonly acts: boolean;
  readonly endsFault: boolean;
  /** What its end, or the moment for which it has waited, had to wait for. Undefined if the record does not tell. */
  readonly cause: () => Cause | undefined;
}

/** What the explanation needs of an `Outage`. */
export interface ExplainedOutage {
  readonly members: readonly string[];
  readonly delayMs?: number;
  readonly sides?: readonly (readonly string[])[];
  readonly fromMs: number;
  readonly toMs: number;
}

export interface ExplainedRun {
  /** In the order of time. */
  readonly events: readonly TimelineEvent[];
  readonly waits: readonly RecordedWait[];
  readonly outages: readonly ExplainedOutage[];
  /** In the order in which they ended. */
  readonly steps: readonly ExplainedStep[];
  readonly lanes: readonly string[];
  /** Upstream's programs log no revisions, so their writes count by what they follow at once. */
  readonly isOfficial: boolean;
}

/** A part of a measured time. One that the record does not explain has only `ms`. */
export interface TimePart {
  readonly ms: number;
  readonly reason?: string;
  /** The flag or field that sets its length, or `none`. */
  readonly setting?: string;
}

/** A step that follows its cause within this time has not waited for anything else. */
export const AT_ONCE_MS = 500;
/** A wait counts as the cause of what follows it within this time. */
export const NEAR_MS = 1_500;

/** Of two at the same time, the first. */
export function latest<T extends { readonly atMs: number }>(all: readonly (T | undefined)[]): T | undefined {
  let found: T | undefined;
  for (const each of all) {
    if (each !== undefined && (found === undefined || each.atMs > found.atMs)) {
      found = each;
    }
  }
  return found;
}
