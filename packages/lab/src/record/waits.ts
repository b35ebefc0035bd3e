import type { Wait } from '@wherry/daemon';
import type { TimelineEvent } from './event.ts';

/** A wait on the timeline. */
export interface RecordedWait extends Omit<Wait, 'id' | 'ms' | 'leftMs' | 'isCancelled'> {
  /** Absent for a wait that the lab has seen from outside, or has made itself. */
  readonly id?: string;
  readonly lane: string;
  readonly fromMs: number;
  /** The wait's deadline, even if the wait was cancelled earlier. */
  readonly toMs: number;
  readonly cancelledMs?: number;
  /** When the daemon last logged the wait. */
  readonly loggedMs?: number;
  /** The objects whose last write started it, where no revision tells. */
  readonly objects?: readonly string[];
  /** The object that the wait is about, as `resource/namespace/name`, if that is not the wait's key. */
  readonly object?: string | undefined;
  /** When what it held up happened, if that is known and was later than its end. */
  readonly followedMs?: number;
}

export type RecordedName = Omit<RecordedWait, 'lane' | 'fromMs' | 'toMs'>;

/** Two records of one wait agree on its start or its end within this time. */
const SAME_MS = 100;

/** @returns undefined if the event is no record of a wait, or only that of a known difference */
export function waitOf({ wait, lane, atMs }: TimelineEvent): RecordedWait | undefined {
  if (wait === undefined || wait.ms === 0) {
    return undefined;
  }
  const { ms, leftMs = 0, isCancelled, ...name } = wait;
  const toMs = atMs + leftMs;
  return { ...name, lane, fromMs: toMs - ms, toMs, loggedMs: atMs, ...(isCancelled && { cancelledMs: atMs }) };
}

/** What a daemon's records of one wait have in common. */
function subjectOf({ lane, controller, key, container, probe, watches, id, setting }: RecordedWait): string {
  return JSON.stringify([lane, controller, key, container, probe, watches, id, setting]);
}

/**
 * Each wait once, as its latest record has it.
 * @param events in the order of time
 */
export function waitsOf(events: readonly TimelineEvent[]): readonly RecordedWait[] {
  const waits: RecordedWait[] = [];
  const latestIndex = new Map<string, number>();
  for (const event of events) {
    const wait = waitOf(event);
    if (wait === undefined) {
      continue;
    }
    const subject = subjectOf(wait);
    const index = latestIndex.get(subject) ?? -1;
    const known = waits[index];
    if (known !== undefined && isSame(known, wait)) {
      waits[index] = { ...known, ...wait, fromMs: Math.min(known.fromMs, wait.fromMs) };
    } else {
      latestIndex.set(subject, waits.length);
      waits.push(wait);
    }
  }
  return waits;
}

function isSame(known: RecordedWait, next: RecordedWait): boolean {
  const isNear = (aMs: number, bMs: number) => Math.abs(aMs - bMs) <= SAME_MS;
  // Each request has a timeout and a delay of its own.
  const isOpen = known.cancelledMs === undefined && next.kind !== 'timeout' && next.kind !== 'fault';
  return isOpen && (isNear(known.fromMs, next.fromMs) || isNear(known.toMs, next.toMs));
}
