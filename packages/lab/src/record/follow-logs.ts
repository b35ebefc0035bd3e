import { type Clock, pause } from '@wherry/daemon';
import type { DaemonLog } from './daemon-log.ts';
import type { TimelineEvent } from './event.ts';
import { eventsOfLogs, type LogText } from './log-event.ts';

const POLL_MS = 200;

export interface FollowOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /**
   * Reading begins this many lines before the end of each log.
   * @default 0
   */
  readonly backLines?: number;
  /** Called with a time up to which all events have been yielded. */
  readonly onRead?: (untilMs: number) => void;
  /** Called for a log of which lines are left out; `why` completes "because". */
  readonly onGap?: (member: string, why: string) => void;
}

/** Yields the events that daemons log, sorted by time within each poll, until the signal aborts. */
export async function* followLogs(
  listLogs: () => Promise<readonly DaemonLog[]>,
  { clock, signal, backLines = 0, onRead, onGap }: FollowOptions,
): AsyncGenerator<TimelineEvent> {
  const cursors = new Map<string, number>();
  const readFirst = async (log: DaemonLog): Promise<LogText> => {
    const { lines, next, isCut } = await log.tail(backLines);
    if (isCut || (backLines > 0 && lines.length === backLines)) {
      onGap?.(log.member, 'only the end of its log was read');
    }
    cursors.set(log.name, next);
    return { member: log.member, lines };
  };
  const readOn = async (log: DaemonLog): Promise<LogText> => {
    const { lines, next, isCut } = await log.read(cursors.get(log.name) ?? 0);
    if (isCut) {
      onGap?.(log.member, 'its log has dropped older lines');
    }
    cursors.set(log.name, next);
    return { member: log.member, lines };
  };
  let read = readFirst;
  do {
    const untilMs = clock.now();
    // The logs are read side by side, because on a busy machine each step of each read waits for a core.
    const texts = await Promise.all((await listLogs()).map(read));
    yield* eventsOfLogs(texts).toSorted((a, b) => a.atMs - b.atMs);
    onRead?.(untilMs);
    read = readOn;
  } while (await pause(clock, POLL_MS, signal));
}
