// Finds what some work had to wait for: the last of the links that the record states for it. There are two kinds.
//
// - A trigger has made the work due: a write that it has read, a wait for its object, the start of its daemon.
// - A hold has kept work that was due from going on. Its record names what it held: the daemon, its controller, a watch,
//   or something that the work awaits.
//
// Time makes no link, but it refutes one: nothing has held work that was not late, or that did not follow at once.
// Work without a link has no known cause. Each answer depends only on the record and the point.

import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import { AT_ONCE_MS, type Cause, causeAt, endOf, latest, type Point, SLACK_MS, TIMESTAMP_MS } from './chain.ts';
import { type Evidence, isOfController } from './evidence.ts';
import { delaysOf, lossOf, releasesOf } from './obstacles.ts';
import { officialGuesses } from './official-guesses.ts';

/** @returns undefined if the record does not tell */
export function causeOf(evidence: Evidence, point: Point): Cause | undefined {
  const own = loggedCauseOf(evidence, point);
  return latest([own, ...(isLate(point, own) ? obstaclesOf(evidence, point, own) : [])]);
}

const isLate = ({ atMs }: Point, cause: Cause | undefined): boolean =>
  cause === undefined || atMs - cause.atMs > AT_ONCE_MS;

/** What the log of the point's own daemon says. */
function loggedCauseOf(evidence: Evidence, point: Point): Cause | undefined {
  const trigger = triggerOf(evidence, point);
  const waits = isLate(point, trigger) ? evidence.waitsOfDaemon(point, point.atMs - AT_ONCE_MS) : [];
  return latest([...queuesAt(evidence, point), ...waits.map(endOf), trigger]);
}

/** The last of the things without which the work would not have been due. */
export function triggerOf(evidence: Evidence, point: Point): Cause | undefined {
  const { writes, steps } = evidence;
  const { atMs, lanes, controller = 'kubelet', key = '', step } = point;
  if (step !== undefined) {
    return steps.causeOf(step.of, step.edge);
  }
  const isEarlier = (other: TimelineEvent) => writes.isBefore(other, point);
  const plan = writes
    .plansOf(key)
    .findLast((other) => isEarlier(other) && lanes.includes(other.lane) && other.controller === controller);
  // If it is not known which daemon did the work, it was the one that leads.
  const starts = evidence
    .starts(lanes)
    .filter((other) => isEarlier(other) && (lanes.length === 1 || other.becomes === 'leader'));
  const events = [plan, latest(starts)].map((each) => each && evidence.causeAt(each));
  const action = lanes.includes('lab') ? steps.startOfAction(atMs) : undefined;
  return latest([...lastWaitsOfKey(evidence, point), inputOf(evidence, point), ...events, action && causeAt(action)]);
}

/** A pod's containers and probes wait side by side. One goes on after another's wait only if it has just ended none of its own. */
function lastWaitsOfKey(evidence: Evidence, point: Point): readonly Cause[] {
  const waits = evidence.waitsOfKey(point);
  const isOwn = ({ container, probe, toMs }: RecordedWait) =>
    container !== undefined && container === point.container && probe === point.probe && toMs >= point.atMs - SLACK_MS;
  return (waits.some(isOwn) ? waits.filter(isOwn) : waits).map(endOf);
}

/** The write that has woken a plan, or else the last one that the work had read. */
export function inputOf(evidence: Evidence, point: Point): Cause | undefined {
  const { atMs, controller, inputs = [], event } = point;
  const answered = evidence.run.result.events[event?.cause ?? -1];
  if (answered !== undefined) {
    return evidence.causeAt(answered);
  }
  const untilMs = atMs + (event === undefined ? TIMESTAMP_MS : SLACK_MS);
  const input = latest(inputs.filter((write) => write.atMs <= untilMs));
  if (input === undefined || input.atMs <= atMs + SLACK_MS || controller !== 'kubelet') {
    return input && evidence.causeAt(input);
  }
  // A kubelet counts from when it saw a write. The write's plan was logged later, when all its requests were answered.
  return causeAt({ ...evidence.writes.pointOf(input), atMs, event: undefined });
}

/** What the records of faults and of other daemons say of that which the point awaits. */
function obstaclesOf(evidence: Evidence, point: Point, due: Cause | undefined): readonly (Cause | undefined)[] {
  return [
    ...delaysOf(evidence, point, due?.atMs ?? Number.NEGATIVE_INFINITY),
    ...releasesOf(evidence, point, point.atMs - AT_ONCE_MS),
    lossOf(evidence, point),
    ...officialGuesses(evidence, point),
  ];
}

/** A queue holds up each request for as long as it lasts. */
function queuesAt(evidence: Evidence, point: Point): readonly Cause[] {
  const { atMs, lanes } = point;
  return evidence
    .waits(lanes)
    .filter((wait) => wait.kind === 'queue' && isOfController(wait, point))
    .filter(({ fromMs, toMs }) => fromMs < atMs && toMs >= atMs - AT_ONCE_MS)
    .map((wait) => ({ atMs: Math.min(wait.toMs, atMs), wait }));
}
