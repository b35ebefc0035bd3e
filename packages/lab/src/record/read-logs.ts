import { open } from 'node:fs/promises';
import type { TimelineEvent } from './event.ts';
import { eventOfLog } from './log-event.ts';
import { withoutOwnRequests } from './own-requests.ts';

/** Of each log its end is read. */
const LOG_BYTES_MAX = 64 << 20;

export interface LogPlace {
  /** The daemon that writes it. */
  readonly member: string;
  readonly path: string;
}

/**
 * What daemons have said.
 * @param from byte of each log to begin at; its beginning where none is given
 */
export async function readLogs(
  logs: readonly LogPlace[],
  from: ReadonlyMap<string, number> = new Map(),
): Promise<readonly TimelineEvent[]> {
  const events: TimelineEvent[] = [];
  for (const { member, path } of logs) {
    for (const line of (await readFrom(path, from.get(path) ?? 0)).split('\n')) {
      const event = eventOfLog(member, line);
      if (event !== undefined) events.push(event);
    }
  }
  return withoutOwnRequests(events);
}

/** A log that was set aside meanwhile is shorter than before: it is read from its beginning. */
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
