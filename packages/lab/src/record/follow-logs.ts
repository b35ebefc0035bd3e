import { open, stat } from 'node:fs/promises';
import type { Clock } from '@wherry/daemon';
import { pause } from '@wherry/daemon';
import type { TimelineEvent } from './event.ts';
import { eventOfLog } from './log-event.ts';
import { withoutOwnRequests } from './own-requests.ts';
import type { LogPlace } from './read-logs.ts';

const LOOK_MS = 200;
/** Of each log at each look; more stays for the next one. */
const CHUNK_BYTES = 1 << 20;

/** What daemons say from now on, in the order of their clocks at each look, until the signal aborts. */
export async function* followLogs(
  places: () => Promise<readonly LogPlace[]>,
  clock: Clock,
  signal: AbortSignal,
): AsyncGenerator<TimelineEvent> {
  const read = new Map<string, number>();
  for (const { path } of await places()) read.set(path, (await stat(path)).size);
  while (await pause(clock, LOOK_MS, signal)) {
    const events: TimelineEvent[] = [];
    for (const { member, path } of await places()) {
      const { lines, next } = await linesFrom(path, read.get(path) ?? 0);
      read.set(path, next);
      for (const line of lines) {
        const event = eventOfLog(member, line);
        if (event !== undefined) events.push(event);
      }
    }
    yield* withoutOwnRequests(events).toSorted((a, b) => a.atMs - b.atMs);
  }
}

/** Whole lines only: half of one is read again with its rest. */
async function linesFrom(
  path: string,
  from: number,
): Promise<{ readonly lines: readonly string[]; readonly next: number }> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const start = size < from ? 0 : from;
    const length = Math.min(size - start, CHUNK_BYTES);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, start);
    // A line that fills all of it is no event: it is passed over piece by piece.
    const isEndless = bytesRead === CHUNK_BYTES && !buffer.includes(10);
    const end = isEndless ? bytesRead : buffer.subarray(0, bytesRead).lastIndexOf('\n') + 1;
    return { lines: buffer.toString('utf8', 0, end).split('\n'), next: start + end };
  } finally {
    await file.close();
  }
}
