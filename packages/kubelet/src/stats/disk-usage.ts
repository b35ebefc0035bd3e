// What folders and files take on the disk. Walking through them is slow, so an answer is good for a minute, as upstream's.
import { lstat, opendir, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { type Clock, pause } from '@wherry/daemon';
import { Gate } from '../concurrency/semaphore.ts';

export interface DiskUse {
  readonly bytes: number;
  readonly inodes: number;
}

export interface FileSystem {
  readonly availableBytes: number;
  readonly capacityBytes: number;
  readonly inodesFree: number;
  readonly inodes: number;
}

interface Answer {
  readonly atMs: number;
  readonly use: Promise<DiskUse>;
}

const answerMs = 60_000;
const walksMax = 2;
const bytesPerBlock = 512;
const answersMax = 2_000;

export class DiskUsage {
  readonly #clock: Clock;
  readonly #walks = new Gate(walksMax);
  readonly #answers = new Map<string, Answer>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Of a file, or of a folder with everything below it on the same file system; nothing when it has gone. */
  use(path: string): Promise<DiskUse> {
    return this.#kept(path, () => walk(path));
  }

  /** Of something that only the runtime can measure; it counts no inodes. */
  measured(id: string, bytes: () => Promise<number>): Promise<DiskUse> {
    return this.#kept(id, async () => ({ bytes: await bytes(), inodes: 0 }));
  }

  #kept(key: string, measure: () => Promise<DiskUse>): Promise<DiskUse> {
    const atMs = this.#clock.now();
    const known = this.#answers.get(key);
    if (known !== undefined && atMs - known.atMs < answerMs) return known.use;
    const use = this.#walks.run(measure);
    this.#answers.delete(key);
    this.#answers.set(key, { atMs, use });
    for (const [oldest, answer] of this.#answers) {
      if (this.#answers.size <= answersMax && atMs - answer.atMs < answerMs) break;
      this.#answers.delete(oldest);
    }
    return use;
  }
}

/** A volume of somebody's may be large, or its server away: what is being measured is told at the next question. */
const patienceMs = 1_000;

export async function soon<T>(answer: Promise<T>, clock: Clock): Promise<T | undefined> {
  const late = new AbortController();
  const patience = pause(clock, patienceMs, late.signal).then(() => undefined);
  try {
    return await Promise.race([answer, patience]);
  } finally {
    late.abort();
  }
}

export async function fileSystemOf(path: string): Promise<FileSystem> {
  const { bavail, blocks, bsize, ffree, files } = await statfs(path);
  return { availableBytes: bavail * bsize, capacityBytes: blocks * bsize, inodesFree: ffree, inodes: files };
}

export async function ifThere<T>(read: () => Promise<T>): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    // It went while we were looking, or is not ours to look into.
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
}

async function walk(path: string): Promise<DiskUse> {
  const top = await ifThere(() => lstat(path));
  if (top === undefined) return { bytes: 0, inodes: 0 };
  let bytes = top.blocks * bytesPerBlock;
  let inodes = 1;
  const folders = top.isDirectory() ? [path] : [];
  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    const parent = folder;
    // A folder may also go between its opening and its end.
    await ifThere(async () => {
      for await (const entry of await opendir(parent)) {
        const child = join(parent, entry.name);
        const facts = await ifThere(() => lstat(child));
        if (facts === undefined || facts.dev !== top.dev) continue;
        bytes += facts.blocks * bytesPerBlock;
        inodes++;
        if (facts.isDirectory()) folders.push(child);
      }
    });
  }
  return { bytes, inodes };
}
