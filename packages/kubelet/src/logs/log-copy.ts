// Copies one container's log from the Docker engine's files to a file in CRI's format. It reads the files, because
// following a log through the engine takes an inotify instance, of which a user has 128 by default.
import { open, stat, truncate } from 'node:fs/promises';
import { dirname } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import { readTail } from '../host/files.ts';
import { rotateLog } from '../runtime/cri/log-rotation.ts';
import { EngineLog } from '../runtime/docker/engine-log.ts';
import type { CriLine } from '../runtime/plan/engine-entries.ts';
import type { LogLimits } from '../runtime/runtime.ts';
import { skipCopied, TAIL_BYTES } from './resume.ts';

/** One call reads at most this many times, so that other containers get their turn. */
const READS_MAX = 16;
/** containerd gives its log files the same mode. */
const FILE_MODE = 0o640;

export class LogCopy {
  readonly #sourcePath: string;
  readonly #path: string;
  #source: EngineLog | undefined;
  /** Read, but not written yet. */
  #pending: readonly CriLine[] = [];

  constructor(sourcePath: string, path: string) {
    this.#sourcePath = sourcePath;
    this.#path = path;
  }

  /** @returns `absent` while the engine has no file, and `behind` if there is more to copy */
  async advance(): Promise<'absent' | 'behind' | 'current'> {
    this.#source ??= await this.#begin();
    if (this.#source === undefined) {
      return 'absent';
    }
    for (let reads = 0; reads < READS_MAX; reads++) {
      if (this.#pending.length === 0) {
        this.#pending = await this.#source.read();
      }
      if (this.#pending.length === 0) {
        return 'current';
      }
      await this.#append(this.#pending.map(({ text }) => text).join(''));
      this.#pending = [];
    }
    return 'behind';
  }

  /** Rotates the copy if it is full. An empty one stays, or the last line would leave the uncompressed files. */
  async rotate({ bytesMax, filesMax }: LogLimits, nowMs: number): Promise<void> {
    if (this.#source === undefined) {
      return;
    }
    await rotateLog(this.#path, { bytesMax: bytesMax === 0 ? 1 : bytesMax, filesMax }, nowMs, () => this.#append(''));
  }

  async close(): Promise<void> {
    await this.#source?.close();
    this.#source = undefined;
  }

  async #begin(): Promise<EngineLog | undefined> {
    const source = await EngineLog.open(this.#sourcePath);
    if (source === undefined) {
      return undefined;
    }
    try {
      await this.#append('');
      await removeTornLine(this.#path);
      this.#pending = await skipCopied(source, this.#path);
    } catch (error) {
      await source.close();
      throw error;
    }
    return source;
  }

  /** Appends all or nothing, because the same lines are written again after a failure, such as a full disk. */
  async #append(text: string): Promise<void> {
    // As containerd does when it opens a log, since someone may have removed the folder.
    await makeFolders(dirname(this.#path), 0o755);
    await using file = await open(this.#path, 'a', FILE_MODE);
    const { size } = await file.stat();
    try {
      await file.appendFile(text, 'latin1');
    } catch (error) {
      await file.truncate(size);
      throw error;
    }
  }
}

/** A kubelet that is killed in a write leaves the start of a line, and a power failure may leave zeros. */
async function removeTornLine(path: string): Promise<void> {
  for (;;) {
    const tail = await readTail(path, TAIL_BYTES);
    const tornBytes = tail.length - (tail.lastIndexOf('\n') + 1);
    if (tornBytes === 0) {
      return;
    }
    await truncate(path, (await stat(path)).size - tornBytes);
  }
}
