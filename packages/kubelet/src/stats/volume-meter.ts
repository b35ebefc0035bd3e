// Measures persistent volumes. A file server or driver may never answer, so child processes do the reading.
import type { Clock } from '@wherry/daemon';
import { Semaphore } from '../concurrency/semaphore.ts';
import { CommandError, type RunCommand } from '../host/commands.ts';
import type { DiskUse, FileSystem } from './disk-usage.ts';

export interface VolumeStats {
  readonly use: DiskUse;
  readonly system: FileSystem;
}

interface CacheEntry {
  readonly atMs: number;
  readonly stats: Promise<VolumeStats | undefined>;
}

const CACHE_MS = 60_000;
const WALKS_MAX = 2;
const SYSTEM_MS_MAX = 5_000;
/** A volume whose files cannot be counted in this time gets no statistics. */
const WALK_MS_MAX = 120_000;

export class VolumeMeter {
  readonly #run: RunCommand;
  readonly #clock: Clock;
  readonly #walks = new Semaphore(WALKS_MAX);
  readonly #cache = new Map<string, CacheEntry>();

  constructor(run: RunCommand, clock: Clock) {
    this.#run = run;
    this.#clock = clock;
  }

  /**
   * Cached for a minute.
   * @returns undefined when the volume is gone or does not respond
   */
  measure(path: string): Promise<VolumeStats | undefined> {
    const atMs = this.#clock.now();
    for (const [known, entry] of this.#cache) {
      if (atMs - entry.atMs >= CACHE_MS) {
        this.#cache.delete(known);
      }
    }
    const entry = this.#cache.get(path) ?? { atMs, stats: this.#read(path) };
    this.#cache.set(path, entry);
    return entry.stats;
  }

  async #read(path: string): Promise<VolumeStats | undefined> {
    try {
      const format = '--format=%S %b %a %c %d';
      const text = await this.#run('stat', ['--file-system', format, '--', path], { timeoutMs: SYSTEM_MS_MAX });
      const [blockBytes = 0, blocks = 0, available = 0, inodes = 0, inodesFree = 0] = text.split(' ').map(Number);
      const system = { capacityBytes: blocks * blockBytes, availableBytes: available * blockBytes, inodes, inodesFree };
      const use = await this.#walks.run(async () => ({
        bytes: await this.#sum('--block-size=1', path),
        inodes: await this.#sum('--inodes', path),
      }));
      return { use, system };
    } catch (error) {
      if (error instanceof CommandError) {
        return undefined;
      }
      throw error;
    }
  }

  async #sum(unitFlag: string, path: string): Promise<number> {
    const args = ['--summarize', '--one-file-system', unitFlag, '--', path];
    try {
      return Number.parseInt(await this.#run('du', args, { timeoutMs: WALK_MS_MAX }), 10);
    } catch (error) {
      // du fails for files that were removed meanwhile, but still prints the sum of the others.
      const sum = error instanceof CommandError && !error.timedOut ? Number.parseInt(error.output, 10) : Number.NaN;
      if (Number.isNaN(sum)) {
        throw error;
      }
      return sum;
    }
  }
}
