// Where a chain enters a wait. A wait counts from when it got what it `awaits`, and the chain goes on there. If it never
// did, all of it counts. `WaitKind` says what each kind can have waited for.
import { inOrderOfTime, type TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import { causeOf, triggerOf } from './causes.ts';
import { AT_ONCE_MS, type Cause, causeAt, endOf, latest, type Point, SLACK_MS, TIMESTAMP_MS } from './chain.ts';
import type { Evidence } from './evidence.ts';
import { delaysOf, firstFault, isOfNetwork, releasesOf } from './obstacles.ts';

export interface Entry {
  /** The wait counts from here on. */
  readonly point: Point;
  readonly cause: Cause | undefined;
}

/** @param heldUp the work that has waited */
export function entryOf(evidence: Evidence, wait: RecordedWait, heldUp: Point): Entry {
  const { writes } = evidence;
  const work = heldUp.lanes.includes(wait.lane) ? heldUp : undefined;
  const precedes = heldUp.event ?? heldUp.precedes;
  const started = [
    ...writes.ofRevisions(wait.causes ?? []),
    ...(wait.objects ?? []).flatMap((path) => writes.ofPath(path)),
  ].filter((write) => write !== precedes);
  const atEnd: Point = {
    atMs: Math.min(wait.toMs, heldUp.atMs),
    lanes: [wait.lane],
    controller: wait.controller ?? work?.controller,
    key: wait.key ?? work?.key,
    container: wait.container,
    probe: wait.probe,
    inputs: [...started, ...(work?.inputs ?? [])],
    awaits: wait.awaits,
    precedes,
  };
  const within = withoutHarmlessDelay(evidence, latest(linksWithin(evidence, wait, atEnd)), wait);
  if (within !== undefined) {
    return { point: { ...atEnd, atMs: within.atMs }, cause: within };
  }
  const atStart = { ...atEnd, atMs: wait.fromMs };
  const first = started.toSorted((a, b) => a.atMs - b.atMs)[0];
  const stampedMs = wait.fromMs + TIMESTAMP_MS;
  if (first === undefined || first.atMs <= stampedMs) {
    return { point: atStart, cause: causeOf(evidence, atStart) };
  }
  // The wait counts from a timestamp that was written only later. What led to that timestamp is then its cause.
  return { point: atStart, cause: causeAt({ ...writes.pointOf(first), atMs: stampedMs, event: undefined }) };
}

/** The moments within a wait from which on only its end can have been missing. */
function linksWithin(evidence: Evidence, wait: RecordedWait, atEnd: Point): readonly (Cause | undefined)[] {
  const { kind, fromMs, awaits } = wait;
  switch (kind) {
    case 'silence':
      return [silenceBegins(evidence, atEnd, fromMs), ...startsWithin(evidence, atEnd, fromMs)];
    case 'retry': {
      // An attempt meets only one of its obstacles, so the earlier attempts tell of the others.
      const attempts = [wait, ...evidence.waitsOfKey(atEnd).filter(({ id }) => id === wait.id)];
      const awaited = new Set(attempts.map((attempt) => attempt.awaits));
      if (hasMissedWrite(evidence, atEnd, fromMs)) {
        awaited.add('api');
      }
      return [...awaited].flatMap((each) => obtained(evidence, { ...atEnd, awaits: each }, fromMs));
    }
    case 'period':
      // The check at its end finds what has happened within it.
      return [
        ...obtained(evidence, atEnd, fromMs),
        ...startsWithin(evidence, atEnd, fromMs),
        ...timersWithin(evidence, atEnd, fromMs),
        ...inputsWithin(evidence, atEnd, fromMs),
      ];
    case 'timeout': {
      const isRequest = awaits === 'api' || awaits === 'store';
      return [...obtained(evidence, atEnd, fromMs), ...(isRequest ? delaysOf(evidence, atEnd, fromMs) : [])];
    }
    case 'delay':
    case 'queue':
    case 'fault':
      return obtained(evidence, atEnd, fromMs);
  }
}

function obtained(evidence: Evidence, atEnd: Point, fromMs: number): readonly Cause[] {
  const releases = atEnd.awaits === undefined ? [] : releasesOf(evidence, atEnd, fromMs);
  // The timeout of another request has freed only that.
  return releases.filter(({ wait }) => wait?.kind !== 'timeout' || wait.awaits !== undefined);
}

/** An attempt that failed after the last write to the objects that it awaits had not got that write from the API. */
function hasMissedWrite(evidence: Evidence, atEnd: Point, failedMs: number): boolean {
  const writes = typeof atEnd.awaits === 'object' ? releasesOf(evidence, atEnd, Number.NEGATIVE_INFINITY) : [];
  return writes.length > 0 && writes.every(({ atMs }) => atMs <= failedMs);
}

/** A daemon that has just begun to lead has had no earlier check, and has heard no earlier heartbeat. */
function startsWithin(evidence: Evidence, atEnd: Point, fromMs: number): readonly Cause[] {
  return evidence
    .starts(atEnd.lanes)
    .filter((event) => event.atMs > fromMs && evidence.writes.isBefore(event, atEnd))
    .map((event) => evidence.causeAt(event));
}

/** The check of a container finds only what that has done. The pod's other timers run beside it. */
function timersWithin(evidence: Evidence, atEnd: Point, fromMs: number): readonly Cause[] {
  const ofKey = atEnd.container === undefined ? evidence.waitsOfKey(atEnd) : [];
  return [...ofKey, ...evidence.waitsOfDaemon(atEnd, fromMs)]
    .filter(({ kind, toMs }) => kind !== 'period' && toMs > fromMs)
    .map(endOf);
}

/** If one object was written several times, only the first write counts, since it would have been enough. */
function inputsWithin(evidence: Evidence, atEnd: Point, fromMs: number): readonly Cause[] {
  const isWithin = (write: TimelineEvent) => write.atMs > fromMs && evidence.writes.isBefore(write, atEnd);
  const byObject = Map.groupBy(inOrderOfTime(atEnd.inputs?.filter(isWithin) ?? []), ({ objects }) => objects?.[0]);
  return [...byObject.values()].flatMap(([first]) => (first === undefined ? [] : evidence.causeAt(first)));
}

/** The fault that has stopped a heartbeat, or the retransmission that has brought the last one. */
function silenceBegins(evidence: Evidence, atEnd: Point, fromMs: number): Cause | undefined {
  const { needs } = evidence;
  const lanes = [...atEnd.lanes, ...needs.providers(atEnd)];
  const fault = firstFault(evidence, needs.silencing(atEnd, fromMs, atEnd.atMs), fromMs - SLACK_MS, atEnd.atMs);
  // The silence of a member counts in whole ticks.
  const late = evidence.waitsUntil(lanes, fromMs - AT_ONCE_MS, fromMs + AT_ONCE_MS).filter(isOfNetwork);
  return latest([fault, ...late.map(endOf)]);
}

/** If a plan was late, but was due within the same retry or period anyway, its delay has changed nothing. */
function withoutHarmlessDelay(
  evidence: Evidence,
  within: Cause | undefined,
  { kind, fromMs }: RecordedWait,
): Cause | undefined {
  const point = within?.point;
  if (point?.event?.kind !== 'plan' || (kind !== 'retry' && kind !== 'period')) {
    return within;
  }
  const due = triggerOf(evidence, point);
  return due !== undefined && due.atMs > fromMs && point.atMs - due.atMs > AT_ONCE_MS ? due : within;
}
