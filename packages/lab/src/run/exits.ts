import type { Absence } from '../facts/absences.ts';
import type { Exit } from '../facts/facts.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { Outage, StepResult } from './result.ts';

/** Logged for a daemon that will be restarted after a back-off, whether it has crashed or has stopped in order. */
export const EXITED = 'exited by itself';

/** The faults and commands that end a process from outside. A store member whose disk fails exits by itself. */
const endingKinds = ['kill', 'stop', 'down', 'move', 'kill-node', 'power-loss'];
/** The commands that stop daemons and start them again. */
const restartingCommand = /^wherry (up|pki rotate-ca|certs|store (snapshot restore|recover))\b/;
/** Longer than it takes to kill a daemon, or to stop it with SIGTERM. */
const STOP_MS_MAX = 15_000;

/** What may explain an absence. */
interface Causes {
  readonly outages: readonly Outage[];
  readonly steps: readonly StepResult[];
  readonly events: readonly TimelineEvent[];
}

/** The absences that were logged as an exit, or that no fault and no command explains. */
export function ownExits(absences: readonly Absence[], { outages, steps, events }: Causes): readonly Exit[] {
  const endings = outages.filter(({ kind = '' }) => endingKinds.includes(kind));
  // An outage lasts until its daemon is ready again. It ends only one process, and the next may exit before that.
  const firstIn = (outage: Outage, name: string) =>
    absences.find(
      ({ daemon, fromMs, goneMs }) => daemon === name && goneMs >= outage.fromMs && fromMs <= outage.toMs + STOP_MS_MAX,
    );
  const ended = new Set(endings.flatMap((outage) => outage.members.map((name) => firstIn(outage, name))));
  const stops = events.filter(({ text, details }) => text === 'stopping' && details?.includes('reason: SIGTERM'));
  const restarts = steps.filter(({ what }) => restartingCommand.test(what));
  const wasStopped = ({ daemon, fromMs, goneMs }: Absence) =>
    stops.some(({ lane, atMs }) => lane === daemon && atMs >= fromMs - STOP_MS_MAX && atMs <= goneMs) ||
    restarts.some(({ startedMs, endedMs }) => goneMs >= startedMs && goneMs <= endedMs);
  const logged = events.filter(({ text }) => text === EXITED);
  const logLineOf = ({ daemon, fromMs, backMs = Number.POSITIVE_INFINITY }: Absence) =>
    logged.find(({ lane, atMs }) => lane === daemon && atMs >= fromMs && atMs <= backMs);
  return absences
    .filter((absence) => logLineOf(absence) !== undefined || !(ended.has(absence) || wasStopped(absence)))
    .map((absence) => ({
      daemon: absence.daemon,
      kind: absence.kind,
      atMs: absence.goneMs,
      ...(absence.backMs !== undefined && { restartedMs: absence.backMs }),
      ...(logLineOf(absence)?.details?.includes('reason: OOMKilled') && { isOutOfMemory: true }),
    }));
}
