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
    for (const line of (await readFrom(path, from.get(path) ?? 0)).split('\n')) {
      const event = parseLogEvent(member, line);
      if (event !== undefined) events.push(event);
    }
  }
  return withoutOwnRequests(events);
}

/** A log that is shorter than the offset was rotated, and is read from its start. */
async function readFrom(path: string, from: number): Promise<string> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const start = Math.max(size < from ? 0 : from, size - LOG_BYTES_MAX);
    const length = size - start;
    const { buffer } = await file.read(Buffer.alloc(length), 0, length, start);
    return buffer.toString('utf8');
  } finally {
    await file.close();
  }
}
