// Copies one container's log from the Docker engine's files to a file in CRI's format. It reads the files, because
// following a log through the engine takes an inotify instance, of which a user has 128 by default.
import { appendFile, type FileHandle, mkdir, open, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { unlessMissing } from '../host/errors.ts';
import { readTail } from '../host/files.ts';
import { type LogLimits, rotateLog } from '../runtime/cri/log-rotation.ts';
import { logConfig } from '../runtime/docker/logs.ts';
import { criLines } from './plan/engine-entries.ts';

const CHUNK_BYTES = 128 << 10;
/** For one call. The copy of a container that keeps writing more skips the files that the engine has removed meanwhile. */
const CHUNKS_MAX = 16;
/** Holds the start of the last line, which has at most 16 KiB. */
const TAIL_BYTES = 32 << 10;
/** As containerd's. */
const FILE_MODE = 0o640;

interface Source {
  readonly file: FileHandle;
  readonly inode: number;
  position: number;
}

export class LogCopy {
  readonly #sourcePath: string;
  readonly #path: string;
  readonly #limits: LogLimits;
  #source: Source | undefined;
  /** The time of the last line that an earlier kubelet has copied. Empty once a later line has been seen. */
  #copiedUntil = '';

  constructor(sourcePath: string, path: string, limits: LogLimits) {
    this.#sourcePath = sourcePath;
    this.#path = path;
    this.#limits = limits;
  }

  /** @returns `absent` while the engine has no file, and `behind` if there is more to copy */
  async advance(nowMs: number): Promise<'absent' | 'behind' | 'current'> {
    this.#source ??= await this.#begin();
    let source = this.#source;
    if (source === undefined) return 'absent';
    for (let chunks = 0; chunks < CHUNKS_MAX; chunks++) {
      const current = await stat(this.#sourcePath).catch(unlessMissing);
      if (current?.ino === source.inode && current.size === source.position) return 'current';
      if (await this.#copyChunk(source, nowMs)) continue;
      // `current` is older than the read, so a file that had been rotated by then is now read to its end.
      if (current === undefined || current.ino === source.inode) return 'current';
      const next = await this.#openAfter(source.inode);
      if (next === undefined) return 'behind';
      await source.file.close();
      source = next;
      this.#source = next;
    }
    return 'behind';
  }

  async close(): Promise<void> {
    await this.#source?.file.close();
    this.#source = undefined;
  }

  async #begin(): Promise<Source | undefined> {
    const tail = await readTail(this.#path, TAIL_BYTES).catch(unlessMissing);
    this.#copiedUntil = tail === undefined ? '' : timeOfLastLine(tail);
    const source = await this.#openAfter(undefined);
    if (source === undefined) return undefined;
    try {
      await mkdir(dirname(this.#path), { recursive: true, mode: 0o755 });
      await this.#append('');
    } catch (error) {
      await source.file.close();
      throw error;
    }
    return source;
  }

  /** Opens the engine's file that follows the one with this inode, or its oldest if that one is gone. */
  async #openAfter(inode: number | undefined): Promise<Source | undefined> {
    let next: Source | undefined;
    for (let age = 0; age < Number(logConfig.Config['max-file']); age++) {
      const file = await open(age === 0 ? this.#sourcePath : `${this.#sourcePath}.${age}`).catch(unlessMissing);
      if (file === undefined) continue;
      const { ino } = await file.stat();
      if (ino === inode) {
        await file.close();
        break;
      }
      await next?.file.close();
      next = { file, inode: ino, position: 0 };
    }
    return next;
  }

  /** @returns whether the file had a whole entry */
  async #copyChunk(source: Source, nowMs: number): Promise<boolean> {
    const { buffer, bytesRead } = await source.file.read(
      Buffer.allocUnsafe(CHUNK_BYTES),
      0,
      CHUNK_BYTES,
      source.position,
    );
    const { lines, usedBytes } = criLines(buffer.subarray(0, bytesRead));
    const first = lines.findIndex(({ time }) => time > this.#copiedUntil);
    if (first >= 0) {
      // Rotating first leaves the last line in the current file, where a restarted kubelet looks for it.
      await rotateLog(this.#path, this.#limits, nowMs, () => this.#append(''));
      const texts = lines.slice(first).map(({ text }) => text);
      await this.#append(texts.join(''));
      this.#copiedUntil = '';
    }
    source.position += usedBytes;
    return usedBytes > 0;
  }

  #append(text: string): Promise<void> {
    return appendFile(this.#path, text, { encoding: 'latin1', mode: FILE_MODE });
  }
}

/** The timestamp of the last whole line of a log in CRI's format; empty if there is none. */
function timeOfLastLine(tail: Buffer): string {
  // What follows the last newline is not a whole line.
  const line = tail.toString('latin1').split('\n').at(-2) ?? '';
  return /^\S+Z(?= )/.exec(line)?.[0] ?? '';
}
