import type { Clock, Timer } from '@wherry/daemon';
import { type Costs, KILOBYTE, MEGABYTE } from './costs.ts';
import { SharedCpu } from './shared-cpu.ts';

/** What the faults `limit-cpu` and `limit-memory` leave to a daemon. */
export interface Limits {
  /** The limit is a percentage of one core. */
  readonly cpu?: number | undefined;
  /** The limit is in bytes. */
  readonly memory?: number | undefined;
}

export interface DataSize {
  readonly objects: number;
  readonly sizeBytes: number;
}

/** A daemon whose limit is below its idle use still gets this part of it for requests. */
const WORK_SHARE_MIN = 0.1;
/** Memory also grows with the cache, without any request, so it is checked at this interval. */
const CHECK_EVERY_MS = 1_000;
const NEWLINE = 0x0a;

/**
 * The CPU and the memory of one simulated process. While it has a limit, its work takes virtual time and holds memory,
 * by the table of costs. The work itself is not done more slowly: the cost is charged, not spent.
 */
export class Budget {
  readonly costs: Costs;
  #cacheSize: () => DataSize = () => ({ objects: 0, sizeBytes: 0 });
  #watchCount: () => number = () => 0;
  readonly #clock: Clock;
  readonly #cpu: SharedCpu;
  readonly #onOutOfMemory: () => void;
  #limits: Limits = {};
  #isPaused = false;
  /** The memory that the cache and the watches took at the last check. */
  #lastingBytes = 0;
  /** The memory that the work in progress takes. */
  #heldBytes = 0;
  #check: Timer | undefined;

  constructor(clock: Clock, costs: Costs, onOutOfMemory: () => void) {
    this.costs = costs;
    this.#clock = clock;
    this.#cpu = new SharedCpu(clock);
    this.#onOutOfMemory = onOutOfMemory;
  }

  get isLimited(): boolean {
    return this.#limits.cpu !== undefined || this.#limits.memory !== undefined;
  }

  get memoryBytes(): number {
    return Math.round(this.#countLastingBytes() + this.#heldBytes);
  }

  /** The processor time of the work that the process was charged for. It excludes what the process uses when idle. */
  get cpuMs(): number {
    return this.#cpu.usedMs;
  }

  /** From now on, the process is charged for the memory of its watch cache. */
  chargeForCache(size: () => DataSize): void {
    this.#cacheSize = size;
  }

  /** From now on, the process is charged for the memory of the watches that it serves. */
  chargeForWatches(count: () => number): void {
    this.#watchCount = count;
  }

  setLimits(limits: Limits): void {
    this.#limits = limits;
    this.#setCores();
    this.#check?.cancel();
    if (limits.memory !== undefined) {
      this.#checkMemory();
    }
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#setCores();
  }

  /** Resolves when the process has had `ms` of its CPU; rejects with the signal's reason. */
  spend(ms: number, signal?: AbortSignal): Promise<void> {
    return this.#cpu.run(ms, signal);
  }

  /** Pays for sending or receiving data, and holds its memory meanwhile. */
  async transfer({ objects, sizeBytes }: DataSize, signal?: AbortSignal): Promise<void> {
    const { objectMs = 0, megabyteMs, listedObjectKilobytes = 0, listBufferFactor = 0 } = this.costs;
    // A list is streamed, so the server holds all its objects, but the bytes of only one.
    const listBytes = objects * listedObjectKilobytes * KILOBYTE + (listBufferFactor * sizeBytes) / objects;
    const bytes = objects === 0 ? sizeBytes : listBytes;
    this.#heldBytes += bytes;
    // The process dies in an event of its own, since the caller's code must not run on after the death of its process.
    if (this.#isOverLimit()) {
      this.#clock.setTimer(0, this.#onOutOfMemory);
    }
    try {
      await this.spend(objects * objectMs + (sizeBytes * megabyteMs) / MEGABYTE, signal);
    } finally {
      this.#heldBytes -= bytes;
    }
  }

  /** A body whose watch events, and for a receiver also its bytes, are paid for before they are passed on. */
  metered(body: AsyncIterable<Uint8Array>, side: 'sender' | 'receiver'): AsyncIterable<Uint8Array> {
    const pay = async (result: IteratorResult<Uint8Array>): Promise<IteratorResult<Uint8Array>> => {
      if (result.done) {
        return result;
      }
      await this.spend(countLines(result.value) * (this.costs.eventMs ?? 0));
      if (side === 'receiver') {
        await this.transfer({ objects: 0, sizeBytes: result.value.length });
      }
      return result;
    };
    return {
      [Symbol.asyncIterator]: () => {
        const chunks = body[Symbol.asyncIterator]();
        return {
          next: () => (this.isLimited ? chunks.next().then(pay) : chunks.next()),
          return: async () => (await chunks.return?.()) ?? { done: true, value: undefined },
        };
      },
    };
  }

  /** A daemon that has only a memory limit gets one core, since work that takes no time would hold no memory. */
  #setCores(): void {
    const percent = this.#limits.cpu ?? 100;
    const cores = Math.max(percent - this.costs.idlePercent, percent * WORK_SHARE_MIN) / 100;
    if (this.#isPaused) {
      this.#cpu.setCores(0);
    } else {
      this.#cpu.setCores(this.isLimited ? cores : Number.POSITIVE_INFINITY);
    }
  }

  #checkMemory(): void {
    this.#lastingBytes = this.#countLastingBytes();
    if (this.#isOverLimit()) {
      this.#check = this.#clock.setTimer(0, this.#onOutOfMemory);
    } else {
      this.#check = this.#clock.setTimer(CHECK_EVERY_MS, () => this.#checkMemory());
    }
  }

  #isOverLimit(): boolean {
    return this.#lastingBytes + this.#heldBytes > (this.#limits.memory ?? Number.POSITIVE_INFINITY);
  }

  #countLastingBytes(): number {
    const { idleMegabytes, cachedObjectKilobytes = 0, cachedByteFactor = 0, watchKilobytes = 0 } = this.costs;
    const { objects, sizeBytes } = this.#cacheSize();
    const kilobytes = objects * cachedObjectKilobytes + this.#watchCount() * watchKilobytes;
    return idleMegabytes * MEGABYTE + kilobytes * KILOBYTE + sizeBytes * cachedByteFactor;
  }
}

function countLines(chunk: Uint8Array): number {
  let count = 0;
  for (let at = chunk.indexOf(NEWLINE); at !== -1; at = chunk.indexOf(NEWLINE, at + 1)) {
    count++;
  }
  return count;
}
