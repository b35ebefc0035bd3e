// Reads a log in CRI's format. Each line is "<time> <stdout|stderr> <P|F> <content>", where P marks a part of a line.
// Upstream: staging/src/k8s.io/cri-client/pkg/logs/logs.go.
import { type FileHandle, open, stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { type Clock, pause } from '@wherry/daemon';
import { unlessMissing } from '../../host/errors.ts';
import type { LogOptions } from '../runtime.ts';
import { rotatedLogs } from './log-rotation.ts';

const CHUNK_BYTES = 64 << 10;
/** Runtimes split lines at 16 KiB by default. A far longer one means that the file is no log. */
const LINE_BYTES_MAX = 1 << 20;
const FOLLOW_MS = 100;
const NEWLINE = 0x0a;
const head = /^(\S+?)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d) std(?:out|err) ([^ :]+)\S* /;

export interface LogSource {
  readonly path: string;
  readonly isRunning: () => boolean;
  readonly clock: Clock;
}

export async function readLog(source: LogSource, options: LogOptions, signal: AbortSignal): Promise<Readable> {
  return Readable.from(logText(chunksOf(source, options, signal), options), { objectMode: false });
}

interface NewestFile {
  readonly file: FileHandle;
  /** The rotated logs that precede it. */
  readonly older: readonly string[];
}

/**
 * Between a rotation's rename and the runtime's reopening, the newest file is a rotated one. It stays so if the kubelet
 * was killed then and the container has exited.
 * @returns undefined without a log, as for a container that could not be started
 */
async function openNewest(path: string): Promise<NewestFile | undefined> {
  for (;;) {
    const rotated = await rotatedLogs(path);
    const last = rotated.at(-1);
    const current = await open(path).catch(unlessMissing);
    const file = current ?? (await open(last ?? path).catch(unlessMissing));
    const older = current === undefined ? rotated.slice(0, -1) : rotated;
    if ((await rotatedLogs(path)).at(-1) === last) {
      return file && { file, older };
    }
    await file?.close();
  }
}

/** The files that were written and rotated while a slow client was still reading `before`. */
async function* chunksBetween(before: NewestFile, after: NewestFile): AsyncGenerator<Buffer> {
  // The first of these is `before` itself.
  const rotatedSince = after.older.filter((path) => !before.older.includes(path));
  for (const path of rotatedSince.slice(1)) {
    await using plain = await open(path).catch(unlessMissing);
    await using compressed = plain === undefined ? await open(`${path}.gz`).catch(unlessMissing) : undefined;
    if (plain !== undefined) {
      yield* plain.createReadStream();
    } else if (compressed !== undefined) {
      yield* compressed.createReadStream().compose(createGunzip());
    }
  }
}

/** The file's bytes. With `follow` they continue in the next file after a rotation, until the container exits. */
async function* chunksOf({ path, isRunning, clock }: LogSource, options: LogOptions, signal: AbortSignal) {
  let newest = await openNewest(path);
  if (newest === undefined) {
    return;
  }
  let { file } = newest;
  try {
    let position = options.tailLines === undefined ? 0 : await tailStart(file, options.tailLines);
    const endBytes = options.follow ? Number.POSITIVE_INFINITY : (await file.stat()).size;
    /** What to do once the file has been read to its end again: the runtime may have written meanwhile. */
    let next: 'wait' | 'reopen' | 'end' = options.follow ? 'wait' : 'end';
    while (position < endBytes) {
      const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES, position);
      position += bytesRead;
      if (bytesRead > 0) {
        yield buffer.subarray(0, bytesRead);
      } else if (next === 'end') {
        return;
      } else if (next === 'reopen') {
        await file.close();
        const before: NewestFile = newest;
        newest = await openNewest(path);
        if (newest === undefined) {
          return;
        }
        file = newest.file;
        yield* chunksBetween(before, newest);
        position = 0;
        next = 'wait';
      } else {
        const runs = isRunning();
        const current = await stat(path).catch(unlessMissing);
        if (current !== undefined && current.ino !== (await file.stat()).ino) {
          next = 'reopen';
        } else if (!runs) {
          next = 'end';
        }
        if (!(await pause(clock, FOLLOW_MS, signal))) {
          return;
        }
      }
    }
  } finally {
    await file.close();
  }
}

/** The offset of the last `lines` complete lines. */
async function tailStart(file: FileHandle, lines: number): Promise<number> {
  let left = lines + 1;
  for (let end = (await file.stat()).size; end > 0; end -= CHUNK_BYTES) {
    const start = Math.max(0, end - CHUNK_BYTES);
    const { buffer } = await file.read(Buffer.alloc(end - start), 0, end - start, start);
    for (let at = buffer.length - 1; at >= 0; at--) {
      if (buffer[at] !== NEWLINE) {
        continue;
      }
      left--;
      if (left === 0) {
        return start + at + 1;
      }
    }
  }
  return 0;
}

async function* logText(chunks: AsyncIterable<Buffer>, { timestamps, sinceMs }: LogOptions) {
  let pending = '';
  let isLineStart = true;
  for await (const chunk of chunks) {
    // Latin-1 keeps every byte.
    const lines = (pending + chunk.toString('latin1')).split('\n');
    pending = lines.pop() ?? '';
    if (pending.length > LINE_BYTES_MAX) {
      throw new Error(`the log has a line of more than ${LINE_BYTES_MAX} bytes`);
    }
    let text = '';
    for (const line of lines) {
      const [prefix, seconds, fraction = '', zone, tag] = head.exec(line) ?? [];
      // As upstream, a line that a crash has damaged is skipped.
      if (prefix === undefined) {
        continue;
      }
      const time = `${seconds}.${fraction.padEnd(9, '0')}${zone === '+00:00' ? 'Z' : zone}`;
      if (sinceMs !== undefined && Date.parse(time) < sinceMs) {
        continue;
      }
      if (timestamps && isLineStart) {
        text += `${time} `;
      }
      isLineStart = tag !== 'P';
      text += line.slice(prefix.length) + (isLineStart ? '\n' : '');
    }
    if (text !== '') {
      yield Buffer.from(text, 'latin1');
    }
  }
}
