// The terms in which a measured time is explained.
import type { Awaited } from '@wherry/daemon';
import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { PlayedStep } from '../run/played-run.ts';

/** A moment of some work, with what the record says of who did it and what it needed. */
export interface Point {
  readonly atMs: number;
  /** The daemons of which one did it; or `lab`, `writes` or `clients`. */
  readonly lanes: readonly string[];
  /** Whose work it was, as in a plan's record. */
  readonly controller?: string | undefined;
  readonly key?: string | undefined;
  /** At a wait of one of a pod's containers, its name, and the kind of its probe. */
  readonly container?: string | undefined;
  readonly probe?: string | undefined;
  /** The writes that it had read, or that woke it. */
  readonly inputs?: readonly TimelineEvent[];
  /** Set while the point is that event itself, and no wait before it. */
  readonly event?: TimelineEvent | undefined;
  /** In a wait, the event that this has held up. */
  readonly precedes?: TimelineEvent | undefined;
  /** At the start of a wait, what that awaits. Any other work awaits the API. */
  readonly awaits?: Awaited | undefined;
  /** It is the start or the end of this step of the experiment. */
  readonly step?: { readonly of: PlayedStep; readonly edge: 'start' | 'end' };
}

/** What a point had to wait for: a wait, or another point. */
export interface Cause {
  /** When it was over. */
  readonly atMs: number;
  readonly wait?: RecordedWait;
  /** Where the chain goes on. After a wait that has none, it goes on within the wait or at its start. */
  readonly point?: Point;
}

export const causeAt = (point: Point): Cause => ({ atMs: point.atMs, point });
export const endOf = (wait: RecordedWait): Cause => ({ atMs: wait.toMs, wait });

/** Two logs date one moment this far apart at most. */
export const SLACK_MS = 20;
/** A wait that counts from a timestamp of the API begins up to a second before the write that has set it. */
export const TIMESTAMP_MS = 1_000;
/** Work that follows its cause within this time has not waited for anything else. */
export const AT_ONCE_MS = 500;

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
