// Reads the files of Docker's log driver `local` in order: <path>.<highest number> is the oldest, and <path> the newest.
import { type FileHandle, open, stat } from 'node:fs/promises';
import { unlessMissing } from '../../host/errors.ts';
import { type CriLine, criLines, entryEnds } from '../plan/engine-entries.ts';

const CHUNK_BYTES = 128 << 10;

interface Source {
  readonly file: FileHandle;
  readonly inode: number;
  position: number;
}

export class EngineLog {
  readonly #path: string;
  #source: Source;

  /**
   * @param tailLines start this many entries before the end, instead of at the oldest
   * @returns undefined while the engine has no file
   */
  static async open(path: string, tailLines?: number): Promise<EngineLog | undefined> {
    const first = tailLines === undefined ? await openAfter(path, undefined) : await openTail(path, tailLines);
    return first && new EngineLog(path, first);
  }

  private constructor(path: string, source: Source) {
    this.#path = path;
    this.#source = source;
  }

  /** The next lines; none if all have been read. Files that the engine has removed meanwhile are skipped. */
  async read(): Promise<readonly CriLine[]> {
    for (;;) {
      const source = this.#source;
      const current = await stat(this.#path).catch(unlessMissing);
      if (current?.ino === source.inode && current.size === source.position) {
        return [];
      }
      const { lines, usedBytes } = criLines(await readChunk(source.file, source.position));
      source.position += usedBytes;
      if (lines.length > 0 || current?.ino === source.inode) {
        return lines;
      }
      // `current` is older than the read, so a file that had been rotated by then is now read to its end.
      const next = await openAfter(this.#path, source.inode);
      if (next === undefined) {
        return [];
      }
      this.#source = next;
      await source.file.close();
    }
  }

  /** Goes back to the start of the oldest file. */
  async rewind(): Promise<void> {
    const source = this.#source;
    this.#source = (await openAfter(this.#path, undefined)) ?? { ...source, position: 0 };
    if (this.#source.file !== source.file) {
      await source.file.close();
    }
  }

  close(): Promise<void> {
    return this.#source.file.close();
  }
}

/** Opens the file that follows the one with this inode, or the oldest if that one is gone. */
async function openAfter(path: string, inode: number | undefined): Promise<Source | undefined> {
  let next: Source | undefined;
  for await (const source of newestFirst(path)) {
    if (source.inode === inode) {
      await source.file.close();
      break;
    }
    await next?.file.close();
    next = source;
  }
  return next;
}

async function openTail(path: string, entries: number): Promise<Source | undefined> {
  let first: Source | undefined;
  let left = entries;
  try {
    for await (const source of newestFirst(path)) {
      await first?.file.close();
      first = source;
      const { count } = await skipEntries(source.file, Number.POSITIVE_INFINITY);
      if (count >= left) {
        return { ...source, position: (await skipEntries(source.file, count - left)).position };
      }
      left -= count;
    }
    return first;
  } catch (error) {
    await first?.file.close();
    throw error;
  }
}

async function skipEntries(file: FileHandle, countMax: number): Promise<{ count: number; position: number }> {
  let count = 0;
  let position = 0;
  for (;;) {
    const ends = entryEnds(await readChunk(file, position)).slice(0, countMax - count);
    const last = ends.at(-1);
    if (last === undefined) {
      return { count, position };
    }
    count += ends.length;
    position += last;
  }
}

/** The caller closes each file. */
async function* newestFirst(path: string): AsyncGenerator<Source> {
  // While the engine renames its files, one number is missing.
  let missingInARow = 0;
  for (let age = 0; missingInARow < 2; age++) {
    const file = await open(age === 0 ? path : `${path}.${age}`).catch(unlessMissing);
    missingInARow = file === undefined ? missingInARow + 1 : 0;
    if (file !== undefined) {
      yield { file, inode: (await file.stat()).ino, position: 0 };
    }
  }
}

async function readChunk(file: FileHandle, position: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES, position);
  return buffer.subarray(0, bytesRead);
}
