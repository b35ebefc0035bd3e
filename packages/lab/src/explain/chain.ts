// The types with which a measured time is explained.
//
// The problem. A run says that the pods were ready after 50 s. The user wants to know what took that long, but the logs
// of the daemons only say what each did, and when.
//
// The idea. Go back from the event that ends the time. Ask what its work had to wait for last: a timer, or the write of
// another daemon. That cause is the next point, of which the same is asked, until the start is reached.
//
// The invariant. The chain only goes back in time, so the waits on it add up to the measured time.
import type { Awaited } from '@wherry/daemon';
import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { PlayedStep } from '../run/played-run.ts';

/** A moment in some daemon's work. A field is left out where the run's record does not tell it. */
export interface Point {
  readonly atMs: number;
  /** One of these daemons did the work. The lab's own actors are called `lab`, `writes` and `clients`. */
  readonly lanes: readonly string[];
  /** The controller that did the work, and the key of the object that it reconciled. */
  readonly controller?: string | undefined;
  readonly key?: string | undefined;
  /** If the kubelet waited for a container, these are the container's name and the kind of its probe. */
  readonly container?: string | undefined;
  readonly probe?: string | undefined;
  /** The writes that the controller had read, or that woke it. */
  readonly inputs?: readonly TimelineEvent[];
  /** The event that happened at this moment. A point within a wait has none. */
  readonly event?: TimelineEvent | undefined;
  /** If the point is within a wait, this is the event that came when the wait was over. */
  readonly precedes?: TimelineEvent | undefined;
  /** If a wait begins at this point, this is what it waits for. All other work waits for the API. */
  readonly awaits?: Awaited | undefined;
  /** The step of the experiment that starts or ends at this point. */
  readonly step?: { readonly of: PlayedStep; readonly edge: 'start' | 'end' };
}

/** What a point had to wait for: a wait, or another point. */
export interface Cause {
  /** When the cause was over. */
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

/** If several are the latest, this returns the first of them. */
export function latest<T extends { readonly atMs: number }>(all: readonly (T | undefined)[]): T | undefined {
  let found: T | undefined;
  for (const each of all) {
    if (each !== undefined && (found === undefined || each.atMs > found.atMs)) {
      found = each;
    }
  }
  return found;
}
