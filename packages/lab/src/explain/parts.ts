// Follows the chain that has ended a period, from its last event back, and divides the period among its links.
//
// It reads the logs, which are the same in a simulation and on processes. The simulation could follow each event to the one
// that scheduled it, but that chain leads from a periodic check only to the check before.
import type { RecordedWait } from '../record/waits.ts';
import type { TimePart } from '../run/result.ts';
import { Causes, type Evidence } from './causes.ts';
import { AT_ONCE_MS, type Cause, type Point } from './chain.ts';
import { ownReasons } from './own-reasons.ts';

export const NO_SETTING = 'none';
const WORK = { reason: ownReasons.work, setting: NO_SETTING };
/** What is left beyond so many links counts as unexplained. */
const LINKS_MAX = 5_000;
/** A shorter part is counted with its neighbour. */
const PART_MS_MIN = 100;

export interface Chain {
  /** In the order of time. They add up to the period. */
  readonly parts: readonly TimePart[];
  /** The waits on the chain, each in its whole length. */
  readonly waits: readonly RecordedWait[];
}

/** @param last the event that has ended the period */
export function followChain(evidence: Evidence, last: Point, fromMs: number, toMs: number): Chain {
  const causes = new Causes(evidence);
  const backwards: TimePart[] = [];
  const waits: RecordedWait[] = [];
  let leftUntilMs = toMs;
  const addPart = (sinceMs: number, name: Omit<TimePart, 'ms'>): boolean => {
    const startMs = Math.max(fromMs, Math.min(leftUntilMs, sinceMs));
    const ms = leftUntilMs - startMs;
    backwards.push({ ms, ...name });
    leftUntilMs = startMs;
    return ms > 0;
  };
  // The official programs log no waits, so even a short gap may be one, such as that for a client's rate limit.
  const workMsMax = evidence.run.isOfficial ? 0 : AT_ONCE_MS;
  const addGap = (sinceMs: number, untilMs: number) => addPart(sinceMs, untilMs - sinceMs <= workMsMax ? WORK : {});
  const nameOf = ({ id, reason, setting = NO_SETTING, controller, key, object: named }: RecordedWait) => {
    const object = named ?? (key === undefined ? undefined : evidence.writes.objectOf(controller, key));
    return { reason, ...(id !== undefined && { wait: id }), setting, ...(object !== undefined && { object }) };
  };

  let point = last;
  let cause: Cause | undefined = causes.of(point);
  addGap(point.atMs, toMs);
  for (let links = 0; cause !== undefined && leftUntilMs > fromMs && links < LINKS_MAX; links++) {
    const { wait, point: next }: Cause = cause;
    addGap(cause.atMs, Math.min(point.atMs, leftUntilMs));
    if (next !== undefined) {
      if (wait !== undefined) {
        addPart(wait.fromMs, nameOf(wait));
      }
      addGap(next.atMs, leftUntilMs);
      point = next;
      cause = causes.of(point);
    } else if (wait !== undefined) {
      ({ point, cause } = causes.before(wait, point));
      if (addPart(point.atMs, nameOf(wait))) {
        waits.push(wait);
      }
    }
  }
  addPart(fromMs, {});
  return { parts: tidied(backwards.reverse(), Math.round(toMs - fromMs)), waits: waits.reverse() };
}

/** The first part with the time of all. It has a wait or an object only if all have the same one. */
export function sumOf(same: readonly TimePart[]): TimePart {
  const { wait, object, ...first } = same[0] ?? {};
  const hasObject = object !== undefined && same.every((part) => part.object === object);
  const hasWait = wait !== undefined && same.every((part) => part.wait === wait);
  const ms = same.reduce((sum, part) => sum + part.ms, 0);
  return { ...first, ms, ...(hasWait && { wait }), ...(hasObject && { object }) };
}

/** Joins neighbours that have one reason, and those that are too short to name. */
function tidied(parts: readonly TimePart[], totalMs: number): readonly TimePart[] {
  const long = joined(parts, () => false);
  const result = joined(long, ({ ms }) => ms < PART_MS_MIN && totalMs >= 10 * PART_MS_MIN);
  let sumMs = 0;
  return result.map((part, index) => {
    const ms = index === result.length - 1 ? totalMs - sumMs : Math.round(part.ms);
    sumMs += ms;
    return { ...part, ms };
  });
}

function joined(parts: readonly TimePart[], isShort: (part: TimePart) => boolean): readonly TimePart[] {
  const result: TimePart[] = [];
  for (const part of parts.filter(({ ms }) => ms > 0)) {
    const before = result.at(-1);
    if (before === undefined) {
      result.push(part);
    } else if (before.reason === part.reason && before.setting === part.setting) {
      result[result.length - 1] = sumOf([before, part]);
    } else if (isShort(part)) {
      result[result.length - 1] = { ...before, ms: before.ms + part.ms };
    } else if (result.length === 1 && isShort(before)) {
      result[0] = { ...part, ms: before.ms + part.ms };
    } else {
      result.push(part);
    }
  }
  return result;
}
