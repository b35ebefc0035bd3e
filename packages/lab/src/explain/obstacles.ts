// The links from what some work or wait awaits to whatever has taken that away, delayed it, or given it back.
import type { RecordedWait } from '../record/waits.ts';
import type { Outage } from '../run/result.ts';
import { AT_ONCE_MS, type Cause, endOf, type Point, SLACK_MS } from './chain.ts';
import { type Evidence, isOfWatch } from './evidence.ts';
import { ownReasons, ownWait } from './own-reasons.ts';

/** What has provided what the point awaits: a write, the end of a fault, or a daemon that had been waiting or starting. */
export function releasesOf(evidence: Evidence, point: Point, sinceMs: number): readonly Cause[] {
  const { needs, writes, steps } = evidence;
  const { atMs, awaits, lanes } = point;
  if (typeof awaits === 'object') {
    return awaits
      .flatMap((path) => writes.ofPath(path))
      .filter((write) => write.atMs > sinceMs && writes.isBefore(write, point))
      .map((write) => evidence.causeAt(write));
  }
  const isWithin = (eachMs: number) => eachMs > sinceMs && eachMs <= atMs + SLACK_MS;
  const providers = needs.providers(point).filter((lane) => !needs.isSpare(lane, sinceMs));
  const starts = evidence.starts(providers).filter((event) => isWithin(event.atMs));
  const waits = evidence
    .waitsUntil(providers, sinceMs, atMs)
    .filter(({ key, watches }) => key === undefined && watches === undefined);
  const ofNetwork = awaits === 'network' ? [] : evidence.waitsUntil(lanes, sinceMs, atMs).filter(isOfNetwork);
  // The step that ends a fault may follow the lab's own request within the same millisecond.
  const isNextStep = (end: Cause) => lanes.includes('writes') && end.point !== undefined && end.point.atMs >= atMs;
  const ends = needs
    .blocking(point)
    .filter(({ toMs }) => isWithin(toMs))
    .map((outage) => steps.endOfFault(outage))
    .filter((end) => !isNextStep(end));
  return [...starts.map((event) => evidence.causeAt(event)), ...[...waits, ...ofNetwork].map(endOf), ...ends];
}

export const isOfNetwork = ({ awaits }: RecordedWait): boolean => awaits === 'network';

/** The fault with which a wait begins, or a daemon ends. A plan that was carried out has lost nothing. */
export function lossOf(evidence: Evidence, point: Point): Cause | undefined {
  const { atMs, lanes, event, step } = point;
  const canHaveLost = lanes.length > 0 && step === undefined && event?.objects === undefined;
  const outages = canHaveLost ? evidence.needs.hindering(point) : [];
  return firstFault(evidence, outages, atMs - AT_ONCE_MS, atMs);
}

/** The first of the faults that began in that time. */
export function firstFault(
  { steps }: Evidence,
  outages: readonly Outage[],
  sinceMs: number,
  atMs: number,
): Cause | undefined {
  const begun = outages.filter(({ fromMs }) => fromMs > sinceMs && fromMs <= atMs + SLACK_MS);
  const [first] = begun.sort((a, b) => a.fromMs - b.fromMs);
  return first && { atMs: first.fromMs, point: steps.startOfFault(first) };
}

/**
 * What faults have delayed for the point's daemon, or in one that it awaits. The chain goes on in the same work.
 * @param dueMs no delay of this work has begun earlier
 */
export function delaysOf(evidence: Evidence, point: Point, dueMs: number): readonly Cause[] {
  const { needs } = evidence;
  const { atMs, lanes, event, precedes = event } = point;
  const isOfClient = ({ client }: RecordedWait) => client === undefined || needs.isClient(client, lanes);
  return evidence
    .delaysUntil([...lanes, ...needs.providers(point)], Math.max(dueMs, atMs - AT_ONCE_MS), atMs)
    .filter((delay) => isOfClient(delay) && isOfWatch(delay, point))
    .map((delay) => {
      const fromMs = Math.max(delay.fromMs, dueMs);
      const own = ownWait(ownReasons.delay, 'delay', fromMs, delay.toMs, delayingFault(evidence, delay));
      return { atMs: delay.toMs, wait: own, point: { ...point, atMs: fromMs, event: undefined, precedes } };
    });
}

/** @returns undefined if the daemon had several such faults */
function delayingFault({ run }: Evidence, { lane, client, fromMs, toMs }: RecordedWait): string | undefined {
  const [first, second] = run.result.outages.filter((outage) => {
    const isInForce = outage.fromMs <= toMs && outage.toMs >= fromMs;
    const isOfKind = outage.delayMs !== undefined && (outage.clients === undefined) === (client === undefined);
    return isInForce && isOfKind && outage.members.includes(lane);
  });
  return second === undefined ? first?.what : undefined;
}
