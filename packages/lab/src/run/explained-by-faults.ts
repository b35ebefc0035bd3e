// What the faults of a run explain, so that it is no violation.

import type { Exit } from '../facts/facts.ts';
import type { Member } from '../members/member.ts';
import type { TimelineEvent } from '../record/event.ts';
import { tellsOfRemoval } from '../record/life-meanings.ts';
import { isStop, meaningOf } from '../record/meanings.ts';
import { LAST_LINES_MS } from './exits.ts';
import type { Outage } from './result.ts';

/** Longer than any request of a daemon can be in flight. */
const DOUBT_MS = 120_000;
const writePath = ['store', 'apiserver', 'balancer'];

/** Whether every write passes through one of these daemons, or one of them is of the kind `writer`. */
export const passWrites = (daemons: readonly string[], writer = ''): boolean =>
  daemons.some((name) => [...writePath, writer].includes(name.replace(/-\d+$/, '')));

/**
 * Whether a daemon of this kind knew at some time what became of all earlier writes of its kind. It does not after a
 * lost answer or a change of leader, and Kubernetes then allows a surplus pod or a node with too many.
 */
export function knowsOwnWrites(
  kind: string,
  outages: readonly Outage[],
  events: readonly TimelineEvent[],
  startedMs: number,
): (atMs: number) => boolean {
  const doubts = [
    ...outages.filter((outage) => outage.kind !== 'stale-cache' && passWrites(outage.members, kind)),
    ...events
      .filter((event) => event.kind === 'leader' && event.lane.startsWith(kind) && event.atMs > startedMs)
      .map(({ atMs }) => ({ fromMs: atMs, toMs: atMs })),
  ];
  return (atMs) => !doubts.some(({ fromMs, toMs }) => atMs >= fromMs && atMs <= toMs + DOUBT_MS);
}

/**
 * The exits that an error caused, although no fault broke the daemon's disk or limited its memory. A daemon that stops in
 * order, as after a lost Lease, has not crashed. The log only tells which of the two an exit was.
 */
export function crashes(
  exits: readonly Exit[],
  membersAtEnd: readonly Member[],
  outages: readonly Outage[],
  events: readonly TimelineEvent[],
): readonly string[] {
  const hit = (isCause: (outage: Outage) => boolean) => outages.filter(isCause).flatMap(({ members }) => members);
  const broken = hit(({ kind }) => /^(full|failing|corrupt)-disk|torn-write|limit-memory/.test(kind));
  const stopped = hit(({ what }) => what.startsWith('wherry '));
  // A daemon that cannot start after a fault has killed it was never seen to run again, so it is not among the exits.
  const missing = membersAtEnd
    .filter(({ name, state }) => state === 'gone' && !stopped.includes(name))
    .map(({ name }) => ({ daemon: name, atMs: Number.POSITIVE_INFINITY }));
  const problems = [...exits, ...missing].flatMap(({ daemon, atMs }) => {
    const own = events.filter((event) => event.lane === daemon && event.atMs <= atMs);
    const fatal = broken.includes(daemon) ? undefined : fatalError(own);
    if (fatal === undefined) {
      return [];
    }
    const reason = [fatal.text, ...(fatal.details?.slice(0, 1) ?? [])].join(': ');
    return tellsOfRemoval(fatal) ? [] : `${daemon} exited: ${reason}`;
  });
  return [...new Set(problems)];
}

/** @param events those of one daemon, up to its exit */
function fatalError(events: readonly TimelineEvent[]): TimelineEvent | undefined {
  const lines = events.filter((event) => event.kind !== 'request' && meaningOf(event)?.kind !== 'exited');
  const lastMs = lines.at(-1)?.atMs ?? 0;
  const life = lines.findLast(({ kind }) => kind === 'life');
  const isOrderly = life !== undefined && isStop(life);
  const error = lines.findLast(({ isError, atMs }) => isError && atMs >= lastMs - LAST_LINES_MS);
  return isOrderly && error !== undefined && meaningOf(error)?.kind !== 'uncaught-error' ? undefined : error;
}
