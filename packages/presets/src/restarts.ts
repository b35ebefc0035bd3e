// A daemon that exits by itself is started again, with a kubelet's back-off for containers.
import { formatDuration } from '@wherry/formats';

const DELAY_MS_MIN = 10_000;
const DELAY_MS_MAX = 300_000;
/** A daemon that ran for this long begins again with the shortest delay. */
const RESET_AFTER_MS = 2 * DELAY_MS_MAX;

/** The last time that a daemon exited by itself. */
export interface DaemonExit {
  readonly code: number;
  /** What the daemon logged as the cause. */
  readonly reason: string;
  /** The time of the exit, in milliseconds since 1970. */
  readonly atMs: number;
  /** How long after that it is, or was, started again. */
  readonly delayMs: number;
}

/** The members that `wherry status -o json` has for a daemon that has exited by itself. */
export interface Restarts {
  /** How often it was started again after that. */
  readonly restarts?: number;
  readonly lastExit?: DaemonExit;
  /** Whether the daemon is waiting for the end of its back-off. */
  readonly backingOff?: boolean;
}

export function restartDelayMs(previous: DaemonExit | undefined, ranMs: number): number {
  if (previous === undefined || ranMs > RESET_AFTER_MS) {
    return DELAY_MS_MIN;
  }
  return Math.min(2 * previous.delayMs, DELAY_MS_MAX);
}

/** The exit code of a daemon that was killed with SIGKILL, and the reason if its memory limit was the cause. */
export const KILLED_CODE = 137;
export const OOM_KILLED = 'OOMKilled';

/** The message of the line that an exit adds to the daemon's log, with the fields `code`, `reason` and `delayMs`. */
export const EXITED_MESSAGE = 'exited by itself';
/** The message of the line before the next start, with the field `restarts`. */
export const RESTARTING_MESSAGE = 'restarting after a back-off';

export const restartColumns: readonly string[] = ['EXITED', 'RESTARTS', 'NEXT START', 'LAST EXIT'];

/** The rows that `wherry status` prints for the daemons that have exited by themselves. */
export function restartRows(daemons: readonly (Restarts & { readonly name: string })[], nowMs: number): string[][] {
  const seconds = (ms: number): string => formatDuration(Math.max(0, Math.round(ms / 1000)) * 1000);
  return daemons.flatMap(({ name, restarts = 0, lastExit, backingOff }) => {
    if (lastExit === undefined) {
      return [];
    }
    const { code, reason, atMs, delayMs } = lastExit;
    const next = backingOff ? `in ${seconds(atMs + delayMs - nowMs)}` : '-';
    return [[name, String(restarts), next, `code ${code}, ${seconds(nowMs - atMs)} ago: ${reason}`]];
  });
}
