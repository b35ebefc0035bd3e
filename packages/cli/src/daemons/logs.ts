import { closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type ClusterLayout, unlessCode } from '@wherry/clusters/home';
import { LOG_BYTES_MAX, renameDurably } from '@wherry/daemon';
import { hasCode } from '@wherry/kubectl/failure';
import { RESTARTING_MESSAGE } from '@wherry/presets';
import type { DaemonSample } from './progress.ts';

const TAIL_BYTES = 8192;
const REASON_LENGTH_MAX = 300;
/** pino's level for warnings. */
const WARNING_LEVEL = 40;
const ERROR_LEVEL = 50;

export function logPath(layout: ClusterLayout, daemon: string): string {
  return join(layout.logs, `${daemon}.jsonl`);
}

/** Rotates a log before its program starts. Wherry's daemons rotate their own logs, but other programs do not. */
export async function rotateLargeLog(path: string): Promise<void> {
  try {
    if ((await stat(path)).size > LOG_BYTES_MAX) {
      await renameDurably(path, `${path}.1`);
    }
  } catch (error) {
    if (!hasCode(error, 'ENOENT')) {
      throw error;
    }
  }
}

/** The last message in a daemon's log, with the log's path. */
export async function lastLogMessage(layout: ClusterLayout, daemon: string): Promise<string> {
  const path = logPath(layout, daemon);
  // The reason is the line before the hint for an invalid flag or field, and the one before "stopped".
  const line = (await lastLines(path)).findLast((each) => !/^See \S+ --help$|"msg":"stopped"\}$/.test(each)) ?? '';
  if (line === '') {
    return `it wrote nothing to ${path}`;
  }
  const { level = ERROR_LEVEL, message } = parseLine(line);
  const gaveUp = /"code":[1-9]\d*,.*"msg":"stopping"\}$/.test(line);
  // The last message of a daemon that was killed is not the reason.
  return `${level < ERROR_LEVEL && !gaveUp ? 'it logged no error; last message: ' : ''}${message} (see ${path})`;
}

/** Why a daemon has exited, by the last error in its log or by the reason that it gave for stopping. */
export async function exitReason(layout: ClusterLayout, daemon: string): Promise<string> {
  const lines = await lastLines(logPath(layout, daemon));
  const ofLastRun = lines.slice(lines.findLastIndex((line) => line.includes(RESTARTING_MESSAGE)) + 1);
  const line = ofLastRun.findLast((each) => namesCause.test(each)) ?? ofLastRun.findLast((each) => /^[^{]/.test(each));
  if (line === undefined) {
    return 'it logged no error';
  }
  const reason = parseLine(line).message.replace(/^stopping: /, '');
  return reason
    .replace(/\p{Cc}+/gu, ' ')
    .trim()
    .slice(0, REASON_LENGTH_MAX);
}

/** An error or a stop in pino's format, an error in etcd's, and one in Kubernetes', which has no verbosity. */
const namesCause =
  /^\{"level":(50|60|"(error|panic|fatal)")|"msg":"stopping"\}$|^\{"ts":(?!.*"v":\d)|^(panic|FATAL ERROR):/;

/** Removes from a text the paths that `lastLogMessage` has put there, for logs that no longer exist. */
export function withoutLogPaths(layout: ClusterLayout, text: string): string {
  const path = `${RegExp.escape(layout.logs)}/\\S+\\.jsonl`;
  return text.replace(new RegExp(` \\(see ${path}\\)| to ${path}`, 'g'), '');
}

/** Reads what is appended to logs. */
export class LogFollower {
  readonly #sizes = new Map<string, number>();

  /** The last whole lines that were appended since the previous call; none at the first call. */
  read(path: string): DaemonSample['logged'] {
    const file = unlessCode(['ENOENT'], () => openSync(path, 'r'));
    if (file === undefined) {
      return [];
    }
    try {
      const { size } = fstatSync(file);
      const appended = Math.max(0, size - (this.#sizes.get(path) ?? size));
      this.#sizes.set(path, size);
      const buffer = Buffer.alloc(Math.min(appended, TAIL_BYTES));
      readSync(file, buffer, 0, buffer.length, size - buffer.length);
      // A part of a line would look like a new message.
      const startsInsideLine = appended > TAIL_BYTES;
      const pieces = buffer.toString('utf8').split('\n');
      const lines = pieces.slice(startsInsideLine ? 1 : 0, -1);
      return lines.map(parseLine).map(({ level = 0, message }) => ({ message, isWarning: level >= WARNING_LEVEL }));
    } finally {
      closeSync(file);
    }
  }
}

/** The last warning or error near the end of the log of one of Wherry's daemons. */
export async function lastWarning(layout: ClusterLayout, daemon: string): Promise<string | undefined> {
  const records = (await lastLines(logPath(layout, daemon))).map(parseLine);
  return records.findLast(({ level = 0 }) => level >= WARNING_LEVEL)?.message;
}

async function lastLines(path: string): Promise<readonly string[]> {
  // The user may have deleted it, to free space.
  if (!existsSync(path)) {
    return [];
  }
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const length = Math.min(size, TAIL_BYTES);
    const { buffer } = await file.read(Buffer.alloc(length), 0, length, size - length);
    const lines = buffer.toString('utf8').trim().split('\n');
    // The end of a record would look like a line of plain text.
    return size > length && lines.length > 1 ? lines.slice(1) : lines;
  } finally {
    await file.close();
  }
}

interface LogRecord {
  readonly level?: unknown;
  readonly msg?: string;
  /** Kubernetes' programs log an error as the string `err`, and etcd as `error`. */
  readonly err?: string | { readonly message?: string };
  readonly error?: string;
  readonly reason?: string;
}

/** A line that is not a log record, such as the end of a stack trace, is its own message. Only pino's have a level. */
function parseLine(line: string): { readonly level?: number; readonly message: string } {
  try {
    const { level, msg, err, error, reason }: LogRecord = JSON.parse(line) ?? {};
    const parts = [msg, typeof err === 'object' ? err?.message : (err ?? error ?? reason)];
    const message = parts.filter((text) => text !== undefined).join(': ') || line;
    return typeof level === 'number' ? { level, message } : { message };
  } catch (error) {
    if (error instanceof SyntaxError) {
      return { message: line };
    }
    throw error;
  }
}
