// Finds the place in the engine's log at which an earlier kubelet stopped copying. A time is not enough: the parts of a
// long line have the same one, stdout and stderr overtake each other, and the clock may be set back.
import { createReadStream } from 'node:fs';
import { unlessMissing } from '../host/errors.ts';
import { readTail } from '../host/files.ts';
import { rotatedLogs } from '../runtime/cri/log-rotation.ts';
import type { EngineLog } from '../runtime/docker/engine-log.ts';
import type { CriLine } from '../runtime/plan/engine-entries.ts';

/** Holds a whole line, which has little more than 16 KiB. */
export const TAIL_BYTES = 32 << 10;

/**
 * Reads the lines that the copy at `path` has already.
 * @returns the lines that were read beyond them
 */
export async function skipCopied(source: EngineLog, path: string): Promise<readonly CriLine[]> {
  const last = await lastCopied(path);
  if (last === undefined) {
    return [];
  }
  let seen = 0;
  const fromLast = await skipUntil(source, ({ text }) => {
    if (text === last.text) {
      seen++;
    }
    return seen === last.count;
  });
  if (fromLast.length > 0) {
    return fromLast.slice(1);
  }
  // The engine has removed that line with its oldest file, or has lost it in a power failure.
  await source.rewind();
  const lastTime = /^\S+Z(?= )/.exec(last.text)?.[0] ?? '';
  return skipUntil(source, ({ time }) => time > lastTime);
}

async function skipUntil(source: EngineLog, isWanted: (line: CriLine) => boolean): Promise<readonly CriLine[]> {
  for (let lines = await source.read(); lines.length > 0; lines = await source.read()) {
    const first = lines.findIndex(isWanted);
    if (first >= 0) {
      return lines.slice(first);
    }
  }
  return [];
}

/** The last line of the copy, and how often its two uncompressed files have that line. */
async function lastCopied(path: string): Promise<{ readonly text: string; readonly count: number } | undefined> {
  let line: string | undefined;
  let count = 0;
  for (const file of [path, ...(await rotatedLogs(path)).slice(-1)]) {
    const tail = await readTail(file, TAIL_BYTES).catch(unlessMissing);
    if (tail === undefined) {
      continue;
    }
    line ??= tail.toString('latin1').split('\n').at(-2);
    if (line !== undefined) {
      count += await countLine(file, line);
    }
  }
  return line === undefined || count === 0 ? undefined : { text: `${line}\n`, count };
}

async function countLine(path: string, wanted: string): Promise<number> {
  let count = 0;
  let pending = '';
  for await (const chunk of createReadStream(path, 'latin1')) {
    const lines = `${pending}${chunk}`.split('\n');
    pending = lines.pop() ?? '';
    count += lines.filter((line) => line === wanted).length;
  }
  return count;
}
