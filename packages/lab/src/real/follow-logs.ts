import { open, stat } from 'node:fs/promises';
import type { Clock } from '@wherry/daemon';
import { pause } from '@wherry/daemon';
import type { TimelineEvent } from '../record/event.ts';
import { parseLogEvent } from '../record/log-event.ts';
import { withoutOwnRequests } from '../record/own-requests.ts';
import type { LogFile } from './log-files.ts';

const POLL_MS = 200;
/** The most that is read from one log per poll. */
const CHUNK_BYTES = 1 << 20;

/**
 * Yields the events that daemons log from now on, sorted by time within each poll, until the signal aborts.
 * @param backBytes start this far before the end of each log
 * @param onRead called with a time up to which all events have been yielded
 * @param onGap called for a log of which lines are left out; `why` completes "because"
 */
export async function* followLogs(
  listLogs: () => Promise<readonly LogFile[]>,
  clock: Clock,
  signal: AbortSignal,
  backBytes = 0,
  onRead?: (untilMs: number) => void,
  onGap?: (member: string, why: string) => void,
): AsyncGenerator<TimelineEvent> {
  const offsets = new Map<string, number>();
  for (const { member, path } of await listLogs()) {
    const { size } = await stat(path);
    offsets.set(path, Math.max(0, size - backBytes));
    if (size > backBytes) onGap?.(member, 'only the end of its log was read');
  }
  while (await pause(clock, POLL_MS, signal)) {
    const untilMs = clock.now();
    // Side by side, because on a busy machine each step of each read waits for a core.
    const reads = (await listLogs()).map(async ({ member, path }) => {
      const { lines, next, hasMore, isCut } = await readLines(path, offsets.get(path) ?? 0);
      if (isCut) onGap?.(member, 'its log was rotated');
      offsets.set(path, next);
      return { events: lines.flatMap((line) => parseLogEvent(member, line) ?? []), hasMore };
    });
    const chunks = await Promise.all(reads);
    yield* withoutOwnRequests(chunks.flatMap(({ events }) => events)).toSorted((a, b) => a.atMs - b.atMs);
    if (!chunks.some(({ hasMore }) => hasMore)) onRead?.(untilMs);
  }
}

interface Chunk {
  readonly lines: readonly string[];
  readonly next: number;
  readonly hasMore: boolean;
  /** The file has begun anew, and what it had after the offset is gone. */
  readonly isCut: boolean;
}

/** Reads complete lines only; a partial line is read again on the next poll. */
async function readLines(path: string, offset: number): Promise<Chunk> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const isCut = size < offset;
    const start = isCut ? 0 : offset;
    const length = Math.min(size - start, CHUNK_BYTES);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, start);
    // A line longer than a chunk is not an event, and is skipped chunk by chunk.
    const isTooLong = bytesRead === CHUNK_BYTES && !buffer.includes(10);
    const end = isTooLong ? bytesRead : buffer.subarray(0, bytesRead).lastIndexOf('\n') + 1;
    const lines = buffer.toString('utf8', 0, end).split('\n');
    return { lines, next: start + end, hasMore: start + length < size, isCut };
  } finally {
    await file.close();
  }
}
