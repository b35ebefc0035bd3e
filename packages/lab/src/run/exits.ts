import type { Absence } from '../facts/absences.ts';
import type { Exit } from '../facts/facts.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { Outage } from './result.ts';

/** The faults and commands that end a process from outside. A store member whose disk fails exits by itself. */
const endingKinds = ['kill', 'stop', 'down', 'move', 'kill-node', 'power-loss'];
/** Longer than a daemon may take to stop after SIGTERM. */
const STOP_MS_MAX = 15_000;

/** The absences that no fault and no command explains. */
export function ownExits(
  absences: readonly Absence[],
  outages: readonly Outage[],
  events: readonly TimelineEvent[],
): readonly Exit[] {
  const endings = outages.filter(({ kind = '' }) => endingKinds.includes(kind));
  const stops = events.filter(({ text, details }) => text === 'stopping' && details?.includes('reason: SIGTERM'));
  // An outage lasts until its daemon is ready again. It ends only one process, and the next may exit before that.
  const firstIn = (outage: Outage, name: string) =>
    absences.find(({ daemon, fromMs, goneMs }) => daemon === name && goneMs >= outage.fromMs && fromMs <= outage.toMs);
  const ended = new Set(endings.flatMap((outage) => outage.members.map((name) => firstIn(outage, name))));
  const wasStopped = ({ daemon, fromMs, goneMs }: Absence) =>
    stops.some(({ lane, atMs }) => lane === daemon && atMs >= fromMs - STOP_MS_MAX && atMs <= goneMs);
  return absences
    .filter((absence) => !ended.has(absence) && !wasStopped(absence))
    .map(({ daemon, kind, goneMs, backMs }) => ({
      daemon,
      kind,
      atMs: goneMs,
      ...(backMs !== undefined && { restartedMs: backMs }),
    }));
}
