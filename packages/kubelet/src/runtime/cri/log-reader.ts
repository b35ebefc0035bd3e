// Reads a log in CRI's format. Each line is "<time> <stdout|stderr> <P|F> <content>", where P marks a part of a line.
// Upstream: staging/src/k8s.io/cri-client/pkg/logs/logs.go.
import { type FileHandle, open, stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { type Clock, pause } from '@wherry/daemon';
import { unlessMissing } from '../../host/errors.ts';
import type { LogOptions } from '../runtime.ts';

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
  // A container that could not be started has no log.
  const exists = (await stat(source.path).catch(unlessMissing)) !== undefined;
  return Readable.from(exists ? logText(chunksOf(source, options, signal), options) : [], { objectMode: false });
}

/** The file's bytes. With `follow` they continue in the next file after a rotation, until the container exits. */
async function* chunksOf({ path, isRunning, clock }: LogSource, options: LogOptions, signal: AbortSignal) {
  let file = await open(path);
  try {
    let position = options.tailLines === undefined ? 0 : await tailStart(file, options.tailLines);
    const endBytes = options.follow ? Number.POSITIVE_INFINITY : (await file.stat()).size;
    /** What to do once the file has been read to its end again: the runtime may have written meanwhile. */
    let next: 'wait' | 'reopen' | 'end' = options.follow ? 'wait' : 'end';
    while (position < endBytes) {
      const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES, position);
      position += bytesRead;
      if (bytesRead > 0) yield buffer.subarray(0, bytesRead);
      else if (next === 'end') return;
      else if (next === 'reopen') {
        await file.close();
        file = await open(path);
        position = 0;
        next = 'wait';
      } else {
        const runs = isRunning();
        const current = await stat(path).catch(unlessMissing);
        if (current !== undefined && current.ino !== (await file.stat()).ino) next = 'reopen';
        else if (!runs) next = 'end';
        if (!(await pause(clock, FOLLOW_MS, signal))) return;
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
      if (buffer[at] !== NEWLINE) continue;
      left--;
      if (left === 0) return start + at + 1;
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
    if (pending.length > LINE_BYTES_MAX) throw new Error(`the log has a line of more than ${LINE_BYTES_MAX} bytes`);
    let text = '';
    for (const line of lines) {
      const [prefix, seconds, fraction = '', zone, tag] = head.exec(line) ?? [];
      // As upstream, a line that a crash has damaged is skipped.
      if (prefix === undefined) continue;
      const time = `${seconds}.${fraction.padEnd(9, '0')}${zone}`;
      if (sinceMs !== undefined && Date.parse(time) < sinceMs) continue;
      if (timestamps && isLineStart) text += `${time} `;
      isLineStart = tag !== 'P';
      text += line.slice(prefix.length) + (isLineStart ? '\n' : '');
    }
    if (text !== '') yield Buffer.from(text, 'latin1');
  }
}
