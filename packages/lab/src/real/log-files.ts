import { existsSync, readdirSync, statSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join, parse } from 'node:path';
import type { DaemonLog, LogLines } from '../record/daemon-log.ts';

/** At most this much is read from the end of a log. */
const LOG_BYTES_MAX = 64 << 20;
/** At most this many of the latest rotated files of one log are read. */
const OLDER_FILES_MAX = 4;
/** How far back `tail` looks. */
const TAIL_BYTES_MAX = 8 << 20;

export interface LogFile {
  /** The daemon that writes it. */
  readonly member: string;
  readonly path: string;
  readonly isAudit?: boolean;
}

/** The files to which rotations have moved a log's lines, the oldest first. An audit log's have the time in their names. */
function olderFiles({ path, isAudit }: LogFile): readonly string[] {
  if (!isAudit) {
    return existsSync(`${path}.1`) ? [`${path}.1`] : [];
  }
  const { dir, name, ext } = parse(path);
  const names = readdirSync(dir).filter((each) => each.startsWith(`${name}-`) && each.endsWith(ext));
  return names.sort().map((each) => join(dir, each));
}

function rotatedMs(file: LogFile): number | undefined {
  const latest = olderFiles(file).at(-1);
  return latest === undefined ? undefined : statSync(latest, { throwIfNoEntry: false })?.mtimeMs;
}

/** Reads logs that are files of this computer. Their cursors are byte offsets. */
export class LogFiles {
  /** Maps the path of each log to the time of its latest rotation, as of when the log was last looked at. */
  readonly #rotatedMs = new Map<string, number | undefined>();

  open(file: LogFile): DaemonLog {
    const { member, path, isAudit = false } = file;
    return {
      member,
      name: path,
      isAudit,
      end: async () => {
        this.#wasRotated(file);
        return (await stat(path)).size;
      },
      read: async (from) => {
        const isRotated = this.#wasRotated(file);
        const read = await readLines(path, isRotated ? 0 : from, LOG_BYTES_MAX);
        const lacksStart = from === 0 && rotatedMs(file) !== undefined;
        return { ...read, isCut: read.isCut || isRotated || lacksStart };
      },
      async older() {
        const read = olderFiles(file)
          .slice(-OLDER_FILES_MAX)
          .map((older) => readLines(older, 0, LOG_BYTES_MAX));
        return (await Promise.all(read)).flatMap(({ lines }) => lines);
      },
      tail: async (count) => {
        this.#wasRotated(file);
        const { lines, next, isCut } = await readLines(path, 0, TAIL_BYTES_MAX);
        return { lines: lines.slice(Math.max(0, lines.length - count)), next, isCut: isCut && lines.length < count };
      },
    };
  }

  /** Notices a rotation since the last call, also where the log has grown beyond a reader's offset again. */
  #wasRotated(file: LogFile): boolean {
    const { path } = file;
    const atMs = rotatedMs(file);
    const isNew = this.#rotatedMs.has(path) && this.#rotatedMs.get(path) !== atMs;
    this.#rotatedMs.set(path, atMs);
    return isNew;
  }
}

/** A log that is shorter than the offset was rotated, and is read from its start. */
async function readLines(path: string, from: number, bytesMax: number): Promise<LogLines> {
  await using file = await open(path, 'r');
  const { size } = await file.stat();
  const wanted = size < from ? 0 : from;
  const start = Math.max(wanted, size - bytesMax);
  const length = size - start;
  const { buffer } = await file.read(Buffer.alloc(length), 0, length, start);
  const end = buffer.lastIndexOf('\n') + 1;
  const lines = buffer.toString('utf8', 0, end).split('\n').slice(0, -1);
  // The limit has cut the first line.
  return { lines: start === wanted ? lines : lines.slice(1), next: start + end, isCut: start !== from };
}
