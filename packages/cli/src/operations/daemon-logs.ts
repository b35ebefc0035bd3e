import { type FileHandle, open } from 'node:fs/promises';
import { pause } from '@wherry/daemon';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { logPath } from '../daemons/logs.ts';
import { observeDaemons } from '../daemons/records.ts';
import { clusterLayout } from '../state/layout.ts';
import { requireConfig } from '../state/stored-config.ts';
import { select } from './daemon.ts';
import { logConverter } from './log-text.ts';

const CHUNK_BYTES = 1 << 16;
/** How far back `--tail` looks. */
const TAIL_BYTES_MAX = 8 << 20;
/** The log is polled, since a user's inotify instances may be used up. */
const POLL_MS = 100;

type Write = (bytes: Buffer) => Promise<void>;

export interface LogOptions {
  readonly follow: boolean;
  readonly tail?: number;
  readonly text?: boolean;
}

/** Prints a daemon's log and, with `follow`, new lines until interrupted. */
export async function showLog(context: Context, cluster: string, daemon: string, options: LogOptions): Promise<void> {
  const layout = clusterLayout(context.home, cluster);
  requireConfig(layout);
  const specs = observeDaemons(layout).map(({ record }) => record.spec);
  // A stopped cluster has no daemon records, but its logs remain.
  const name = specs.length === 0 ? daemon : select(specs, daemon, layout).name;
  const file = await openLog(logPath(layout, name), name);
  const convert = logConverter(options.text === true);
  const write: Write = (bytes) => context.terminal.write(Buffer.from(convert(bytes)));
  try {
    let position = options.tail === undefined ? 0 : await tailStart(file, options.tail);
    position = await copy(write, file, position);
    while (options.follow && !context.signal.aborted) {
      await pause(context.clock, POLL_MS, context.signal);
      position = await copy(write, file, position);
    }
  } finally {
    await file.close();
  }
}

async function openLog(path: string, daemon: string): Promise<FileHandle> {
  try {
    return await open(path, 'r');
  } catch (error) {
    if (hasCode(error, 'ENOENT')) throw new Failure(`There is no log of a daemon "${daemon}" (${path})`);
    throw error;
  }
}

async function copy(write: Write, file: FileHandle, from: number): Promise<number> {
  // A shorter file was rotated.
  let position = (await file.stat()).size < from ? 0 : from;
  for (;;) {
    const { bytesRead, buffer } = await file.read(Buffer.alloc(CHUNK_BYTES), 0, CHUNK_BYTES, position);
    if (bytesRead === 0) return position;
    position += bytesRead;
    await write(buffer.subarray(0, bytesRead));
  }
}

/** The byte offset of the last `lines` lines. */
async function tailStart(file: FileHandle, lines: number): Promise<number> {
  const { size } = await file.stat();
  const length = Math.min(size, TAIL_BYTES_MAX);
  const { buffer } = await file.read(Buffer.alloc(length), 0, length, size - length);
  let offset = length - 1;
  for (let left = lines; left > 0 && offset >= 0; left--)
    offset = offset === 0 ? -1 : buffer.lastIndexOf(10, offset - 1);
  return size - length + Math.max(0, offset + 1);
}
