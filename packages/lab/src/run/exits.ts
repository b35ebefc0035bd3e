import type { Absence } from '../facts/absences.ts';
import type { Exit } from '../facts/facts.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Meaning, meaningOf } from '../record/meanings.ts';
import type { Outage, StepResult } from './result.ts';

/** A process ends within this time of saying so, or of logging a fatal error. */
export const LAST_LINES_MS = 1_000;

/** The faults and commands that end a process from outside. A store member whose disk fails exits by itself. */
const endingKinds = ['kill', 'stop', 'down', 'change-address', 'kill-node', 'power-loss'];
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
  const endings = outages.filter(({ kind }) => endingKinds.includes(kind));
  // An outage lasts until its daemon is ready again. It ends only one process, and the next may exit before that.
  const firstIn = (outage: Outage, name: string) =>
    absences.find(
      ({ daemon, fromMs, goneMs }) => daemon === name && goneMs >= outage.fromMs && fromMs <= outage.toMs + STOP_MS_MAX,
    );
  const ended = new Set(endings.flatMap((outage) => outage.members.map((name) => firstIn(outage, name))));
  const stops = events.filter(isAskedToStop);
  const restarts = steps.filter(({ what }) => restartingCommand.test(what));
  const wasStopped = ({ daemon, fromMs, goneMs }: Absence) =>
    stops.some(({ lane, atMs }) => lane === daemon && atMs >= fromMs - STOP_MS_MAX && atMs <= goneMs) ||
    restarts.some(({ startedMs, endedMs }) => goneMs >= startedMs && goneMs <= endedMs);
  const logged = events.filter((event) => says(event, 'exited'));
  const logLineOf = ({ daemon, fromMs, backMs = Number.POSITIVE_INFINITY }: Absence) =>
    logged.find(({ lane, atMs }) => lane === daemon && atMs >= fromMs && atMs <= backMs);
  return absences
    .filter((absence) => logLineOf(absence) !== undefined || !(ended.has(absence) || wasStopped(absence)))
    .map((absence) => {
      const { daemon, kind, fromMs, goneMs, backMs, restarter } = absence;
      const restartedMs =
        backMs === undefined ? undefined : (loggedRestartMs(events, daemon, fromMs, backMs) ?? backMs);
      return {
        daemon,
        kind,
        atMs: loggedEndMs(events, daemon, fromMs, goneMs) ?? goneMs,
        ...(restartedMs !== undefined && { restartedMs }),
        ...(restartedMs !== undefined && restarter !== undefined && { restartedBy: restarter }),
        ...(isOutOfMemory(logLineOf(absence)) && { isOutOfMemory: true }),
      };
    });
}

function says(event: TimelineEvent | undefined, ...kinds: readonly Meaning['kind'][]): boolean {
  const meaning = event && meaningOf(event);
  return meaning !== undefined && kinds.includes(meaning.kind);
}

function isAskedToStop(event: TimelineEvent): boolean {
  const meaning = meaningOf(event);
  return meaning?.kind === 'stopping' && meaning.isAsked;
}

function isOutOfMemory(exit: TimelineEvent | undefined): boolean {
  const meaning = exit && meaningOf(exit);
  return meaning?.kind === 'exited' && meaning.isOutOfMemory;
}

/**
 * When a process ended, by its log: at its last line if that tells of its end, or else at the line that its restarter adds.
 * @param aliveMs when it was last seen
 * @param goneMs when it was seen to be gone
 * @returns undefined if the log does not tell
 */
export function loggedEndMs(
  events: readonly TimelineEvent[],
  daemon: string,
  aliveMs: number,
  goneMs: number,
): number | undefined {
  const lines = events
    .filter(({ lane, atMs }) => lane === daemon && atMs >= aliveMs - LAST_LINES_MS && atMs <= goneMs)
    .filter((event) => event.kind !== 'request' && !says(event, 'waited'));
  const exit = says(lines.at(-1), 'exited') ? lines.pop() : undefined;
  const last = lines.at(-1);
  const isTold = last !== undefined && tellsOfEnd(last) && !isOutOfMemory(exit);
  return isTold ? last.atMs : exit?.atMs;
}

const tellsOfEnd = (event: TimelineEvent): boolean =>
  event.isError === true || says(event, 'stopping', 'stopped', 'lease-lost');

/** The last time in a period at which a daemon was started after its back-off. */
export function loggedRestartMs(
  events: readonly TimelineEvent[],
  daemon: string,
  fromMs: number,
  toMs: number,
): number | undefined {
  const isRestart = (event: TimelineEvent) =>
    event.lane === daemon && event.atMs >= fromMs && event.atMs <= toMs && says(event, 'restarting');
  return events.findLast(isRestart)?.atMs;
}
