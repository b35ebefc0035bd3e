// Measures the disk usage of files and directories. Walking them is slow, so results are cached for a minute, as
// upstream.

import { lstat, opendir, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '@wherry/daemon';
import { waitAtMost } from '../concurrency/deadline.ts';
import { Semaphore } from '../concurrency/semaphore.ts';
import { unlessSystemError } from '../host/errors.ts';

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

interface CacheEntry {
  readonly atMs: number;
  readonly use: Promise<DiskUse>;
}

const CACHE_MS = 60_000;
const WALKS_MAX = 2;
const BYTES_PER_BLOCK = 512;
const CACHE_ENTRIES_MAX = 2_000;

export class DiskUsage {
  readonly #clock: Clock;
  readonly #walks = new Semaphore(WALKS_MAX);
  readonly #cache = new Map<string, CacheEntry>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The usage of a file or directory tree, within one file system. Zero if it does not exist. */
  use(path: string): Promise<DiskUse> {
    return this.#cached(path, () => walk(path));
  }

  /** Caches a size that only the runtime can measure. It has no inode count. */
  measured(id: string, bytes: () => Promise<number>): Promise<DiskUse> {
    return this.#cached(id, async () => ({ bytes: await bytes(), inodes: 0 }));
  }

  #cached(key: string, measure: () => Promise<DiskUse>): Promise<DiskUse> {
    const atMs = this.#clock.now();
    const known = this.#cache.get(key);
    if (known !== undefined && atMs - known.atMs < CACHE_MS) {
      return known.use;
    }
    const use = this.#walks.run(measure);
    this.#cache.delete(key);
    this.#cache.set(key, { atMs, use });
    for (const [oldest, result] of this.#cache) {
      if (this.#cache.size <= CACHE_ENTRIES_MAX && atMs - result.atMs < CACHE_MS) {
        break;
      }
      this.#cache.delete(oldest);
    }
    return use;
  }
}

/** A volume may be large or its server down. A slow measurement is left out, and shows in a later request. */
const WAIT_MS_MAX = 1_000;

export function unlessSlow<T>(result: Promise<T>, clock: Clock): Promise<T | undefined> {
  return waitAtMost(clock, WAIT_MS_MAX, result);
}

export async function fileSystemOf(path: string): Promise<FileSystem> {
  const { bavail, blocks, bsize, ffree, files } = await statfs(path);
  return { availableBytes: bavail * bsize, capacityBytes: blocks * bsize, inodesFree: ffree, inodes: files };
}

async function walk(path: string): Promise<DiskUse> {
  const top = await lstat(path).catch(unlessSystemError);
  if (top === undefined) {
    return { bytes: 0, inodes: 0 };
  }
  let bytes = top.blocks * BYTES_PER_BLOCK;
  let inodes = 1;
  const folders = top.isDirectory() ? [path] : [];
  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    // A directory may also be removed while it is read.
    try {
      for await (const entry of await opendir(folder)) {
        const child = join(folder, entry.name);
        const stats = await lstat(child).catch(unlessSystemError);
        if (stats === undefined || stats.dev !== top.dev) {
          continue;
        }
        bytes += stats.blocks * BYTES_PER_BLOCK;
        inodes++;
        if (stats.isDirectory()) {
          folders.push(child);
        }
      }
    } catch (error) {
      unlessSystemError(error);
    }
  }
  return { bytes, inodes };
}
