import { open } from 'node:fs/promises';
import type { TimelineEvent } from './event.ts';
import { parseLogEvent } from './log-event.ts';
import { withoutOwnRequests } from './own-requests.ts';

/** At most this much is read from the end of each log. */
const LOG_BYTES_MAX = 64 << 20;

export interface LogFile {
  /** The daemon that writes it. */
  readonly member: string;
  readonly path: string;
}

/**
 * Reads the events in these logs.
 * @param from the byte offset to start at, by path; 0 if absent
 */
export async function readLogs(
  logs: readonly LogFile[],
  from: ReadonlyMap<string, number> = new Map(),
): Promise<readonly TimelineEvent[]> {
  const events: TimelineEvent[] = [];
  for (const { member, path } of logs) {
    for (const line of (await readLines(path, from.get(path) ?? 0)).lines) {
      const event = parseLogEvent(member, line);
      if (event !== undefined) events.push(event);
    }
  }
  return withoutOwnRequests(events);
}

/**
 * The complete lines from a byte offset on, and the offset after them. A log that is shorter than the offset was
 * rotated, and is read from its start.
 */
export async function readLines(
  path: string,
  from: number,
): Promise<{ readonly lines: readonly string[]; readonly next: number }> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const start = Math.max(size < from ? 0 : from, size - LOG_BYTES_MAX);
    const length = size - start;
    const { buffer } = await file.read(Buffer.alloc(length), 0, length, start);
    const end = buffer.lastIndexOf('\n') + 1;
    return { lines: buffer.toString('utf8', 0, end).split('\n'), next: start + end };
  } finally {
    await file.close();
  }
}
