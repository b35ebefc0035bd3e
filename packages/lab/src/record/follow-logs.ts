import { open, stat } from 'node:fs/promises';
import type { Clock } from '@wherry/daemon';
import { pause } from '@wherry/daemon';
import type { TimelineEvent } from './event.ts';
import { parseLogEvent } from './log-event.ts';
import { withoutOwnRequests } from './own-requests.ts';
import type { LogFile } from './read-logs.ts';

const POLL_MS = 200;
/** The most that is read from one log per poll. */
const CHUNK_BYTES = 1 << 20;

/**
 * Yields the events that daemons log from now on, sorted by time within each poll, until the signal aborts.
 * @param backBytes start this far before the end of each log
 * @param onRead called with a time up to which all events have been yielded
 */
export async function* followLogs(
  listLogs: () => Promise<readonly LogFile[]>,
  clock: Clock,
  signal: AbortSignal,
  backBytes = 0,
  onRead?: (untilMs: number) => void,
): AsyncGenerator<TimelineEvent> {
  const offsets = new Map<string, number>();
  for (const { path } of await listLogs()) offsets.set(path, Math.max(0, (await stat(path)).size - backBytes));
  while (await pause(clock, POLL_MS, signal)) {
    const untilMs = clock.now();
    // Side by side, because on a busy machine each step of each read waits for a core.
    const reads = (await listLogs()).map(async ({ member, path }) => {
      const { lines, next, hasMore } = await readLines(path, offsets.get(path) ?? 0);
      offsets.set(path, next);
      return { events: lines.flatMap((line) => parseLogEvent(member, line) ?? []), hasMore };
    });
    const chunks = await Promise.all(reads);
    yield* withoutOwnRequests(chunks.flatMap(({ events }) => events)).toSorted((a, b) => a.atMs - b.atMs);
    if (!chunks.some(({ hasMore }) => hasMore)) onRead?.(untilMs);
  }
}

/** Reads complete lines only; a partial line is read again on the next poll. */
async function readLines(
  path: string,
  offset: number,
): Promise<{ readonly lines: readonly string[]; readonly next: number; readonly hasMore: boolean }> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const start = size < offset ? 0 : offset;
    const length = Math.min(size - start, CHUNK_BYTES);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, start);
    // A line longer than a chunk is not an event, and is skipped chunk by chunk.
    const isTooLong = bytesRead === CHUNK_BYTES && !buffer.includes(10);
    const end = isTooLong ? bytesRead : buffer.subarray(0, bytesRead).lastIndexOf('\n') + 1;
    return { lines: buffer.toString('utf8', 0, end).split('\n'), next: start + end, hasMore: start + length < size };
  } finally {
    await file.close();
  }
}
