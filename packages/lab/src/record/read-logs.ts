import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { messageOf } from '@wherry/formats';
import type { LogText } from './log-event.ts';

/** At most this much is read from the end of each log. */
const LOG_BYTES_MAX = 64 << 20;

export interface LogFile {
  /** The daemon that writes it. */
  readonly member: string;
  readonly path: string;
}

/** What these logs still have. One that cannot be read has the reason in place of its lines. */
export async function readLogs(logs: readonly LogFile[]): Promise<readonly LogText[]> {
  const texts: LogText[] = [];
  for (const { member, path } of logs) {
    try {
      const { lines, isCut } = await readLines(path, 0);
      texts.push({ member, lines, isCut: isCut || rotatedMs(path) !== undefined });
    } catch (error) {
      texts.push({ member, lines: [], problem: messageOf(error) });
    }
  }
  return texts;
}

/**
 * The complete lines from a byte offset on, and the offset after them. A log that is shorter than the offset was
 * rotated, and is read from its start. `isCut` says that lines are missing before the first.
 */
export async function readLines(
  path: string,
  from: number,
): Promise<{ readonly lines: readonly string[]; readonly next: number; readonly isCut: boolean }> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const start = Math.max(size < from ? 0 : from, size - LOG_BYTES_MAX);
    const length = size - start;
    const { buffer } = await file.read(Buffer.alloc(length), 0, length, start);
    const end = buffer.lastIndexOf('\n') + 1;
    return { lines: buffer.toString('utf8', 0, end).split('\n'), next: start + end, isCut: start !== from };
  } finally {
    await file.close();
  }
}

/** A rotation moves a log's lines to this older file. */
const rotatedMs = (path: string): number | undefined => statSync(`${path}.1`, { throwIfNoEntry: false })?.mtimeMs;

/** Notices a rotation also where the log has grown beyond a reader's offset again. */
export class Rotations {
  readonly #latestMs = new Map<string, number | undefined>();

  /** Whether the log was rotated since the last call for it. */
  hasHappened(path: string): boolean {
    const atMs = rotatedMs(path);
    const isNew = this.#latestMs.has(path) && this.#latestMs.get(path) !== atMs;
    this.#latestMs.set(path, atMs);
    return isNew;
  }
}
