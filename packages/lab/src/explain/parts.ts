// Follows the chain that has ended a period, from its last event back, and divides the period among its links.
//
// It reads the logs, which are the same in a simulation and on processes. The simulation could follow each event to the one
// that scheduled it, but that chain leads from a periodic check only to the check before.
import type { RecordedWait } from '../record/waits.ts';
import type { TimePart } from '../run/result.ts';
import { causeOf, inputOf } from './causes.ts';
import { AT_ONCE_MS, type Cause, type Point } from './chain.ts';
import { entryOf } from './entries.ts';
import type { Evidence } from './evidence.ts';
import { ownReasons } from './own-reasons.ts';
import { isOfFault, withRivalFaults } from './rival-faults.ts';

export const NO_SETTING = 'none';
const WORK = { reason: ownReasons.work, setting: NO_SETTING };
/** What is left beyond so many links counts as unexplained. */
const LINKS_MAX = 5_000;
/** At most this many of the other writes that the chain has needed are followed in search of a second fault. */
const RIVALS_MAX = 20;
/** A shorter part is counted with its neighbour. */
const PART_MS_MIN = 100;

export interface Chain {
  /** The parts are in chronological order, and add up to the period. */
  readonly parts: readonly TimePart[];
  /** The waits on the chain, each in its whole length. */
  readonly waits: readonly RecordedWait[];
  /** The controllers whose work or wait is a link of the chain. */
  readonly controllers: ReadonlySet<string | undefined>;
}

/** @param last the event that has ended the period */
export function followChain(evidence: Evidence, last: Point, fromMs: number, toMs: number): Chain {
  const { passed, ...chain } = followOne(evidence, last, fromMs, toMs);
  const hasRivals = evidence.run.result.outages.length > 1 && chain.parts.some(isOfFault);
  const rivals = (hasRivals ? passed.slice(0, RIVALS_MAX) : []).map(
    (input) => followOne(evidence, input, fromMs, input.atMs).parts,
  );
  return { ...chain, parts: rivals.reduce(withRivalFaults, chain.parts) };
}

/** @returns also the writes that some work on the chain needed too, and that came before what it waited for last */
function followOne(
  evidence: Evidence,
  last: Point,
  fromMs: number,
  toMs: number,
): Chain & { readonly passed: readonly Point[] } {
  const passed = new Map<object, Point>();
  const backwards: TimePart[] = [];
  const waits: RecordedWait[] = [];
  const controllers = new Set([last.controller]);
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

  let point = last;
  let cause: Cause | undefined = causeOf(evidence, point);
  addGap(point.atMs, toMs);
  // Links that lead in a circle explain nothing.
  const followed = new Set<object>();
  for (let links = 0; cause !== undefined && leftUntilMs > fromMs && links < LINKS_MAX; links++) {
    const { wait, point: next }: Cause = cause;
    const record = next?.event ?? wait ?? cause;
    if (followed.has(record)) {
      break;
    }
    followed.add(record);
    const input = inputOf(evidence, point)?.point;
    if (input?.event !== undefined && input.event !== record && input.atMs > fromMs) {
      passed.set(input.event, input);
    }
    controllers.add(next?.controller ?? wait?.controller);
    addGap(cause.atMs, Math.min(point.atMs, leftUntilMs));
    if (next !== undefined) {
      if (wait !== undefined) {
        addPart(wait.fromMs, nameOf(evidence, wait));
      }
      addGap(next.atMs, leftUntilMs);
      point = next;
      cause = causeOf(evidence, point);
    } else if (wait !== undefined) {
      ({ point, cause } = entryOf(evidence, wait, point));
      if (addPart(point.atMs, nameOf(evidence, wait))) {
        waits.push(wait);
      }
    }
  }
  addPart(fromMs, {});
  const parts = tidied(backwards.reverse(), Math.round(toMs - fromMs));
  return { parts, waits: waits.reverse(), controllers, passed: [...passed.values()] };
}

function nameOf({ writes, run }: Evidence, wait: RecordedWait): Omit<TimePart, 'ms'> {
  const { id, reason, setting = NO_SETTING, lane, controller, watches, key, container } = wait;
  const object = wait.object ?? (key === undefined ? undefined : writes.objectOf(controller, key));
  return {
    reason,
    ...(id !== undefined && { wait: id }),
    setting,
    ...(object !== undefined && { object }),
    ...(container !== undefined && { container }),
    ...(run.result.lanes.includes(lane) && { daemon: lane }),
    ...(controller !== undefined && { controller }),
    ...(watches !== undefined && { watches }),
  };
}

/** What a sum keeps only if all its parts agree. */
const PARTICULARS = ['wait', 'object', 'container', 'daemon', 'controller', 'watches'] as const;

/** The first part with the time of all. */
export function sumOf(same: readonly TimePart[]): TimePart {
  const sum = { ...same[0], ms: same.reduce((ms, part) => ms + part.ms, 0) };
  for (const field of PARTICULARS) {
    if (same.some((part) => part[field] !== sum[field])) {
      delete sum[field];
    }
  }
  return sum;
}

/** Parts that agree in all this are repeats of one wait. */
const IDENTITY = ['reason', 'setting', 'wait', 'daemon', 'controller', 'watches'] as const;

/** Joins neighbours that are of one wait, and those that are too short to name. */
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
    } else if (IDENTITY.every((field) => before[field] === part[field])) {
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
