import { setTimeout as sleep } from 'node:timers/promises';
import { isStoreError, type StoreClient } from '@wherry/store/client';
import type { Batch } from './watching.ts';

const TTL_SECONDS = 2;
const RENEWALS = 4;

interface Held {
  readonly key: string;
  /** When the last acknowledged renewal was sent. The lease must last at least its TTL from then. */
  renewedMs: number;
  ttlMs: number;
}

/** Clients that keep a key alive with a lease for a while, and then release it. */
export class LeaseHolders {
  readonly #held: Held[] = [];
  readonly #client: StoreClient;
  readonly #done: Promise<unknown>;
  #stopped = false;

  constructor(client: StoreClient, holders: number) {
    this.#client = client;
    this.#done = Promise.all(Array.from({ length: holders }, (_, holder) => this.#hold(holder)));
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#done;
  }

  /** Reports leases that expired early, and keys that outlived their lease. */
  check(batches: readonly Batch[]): string[] {
    const ended = new Map(
      batches.flatMap(({ events, atMs }) =>
        events.filter(({ kind }) => kind === 'delete').map(({ key }) => [key, atMs] as const),
      ),
    );
    return this.#held.flatMap(({ key, renewedMs, ttlMs }) => {
      const endedMs = ended.get(key);
      if (endedMs === undefined) {
        return [`${key} outlived its lease`];
      }
      const earlyMs = renewedMs + ttlMs - endedMs;
      return earlyMs > 0 ? [`The lease of ${key} ended ${earlyMs.toFixed(1)} ms early`] : [];
    });
  }

  async #hold(holder: number): Promise<void> {
    for (let count = 0; !this.#stopped; count++) {
      try {
        await this.#holdOnce(`lease/${holder}-${count}`);
      } catch (error) {
        // No leader for long, or the lease ran out because of that.
        if (!isStoreError(error)) {
          throw error;
        }
      }
    }
  }

  async #holdOnce(key: string): Promise<void> {
    const startedMs = performance.now();
    const { id, ttlSeconds } = await this.#client.leaseGrant({ ttlSeconds: TTL_SECONDS });
    await this.#client.put({ key, value: '', lease: id });
    const held: Held = { key, renewedMs: startedMs, ttlMs: ttlSeconds * 1000 };
    this.#held.push(held);
    for (let renewal = 0; renewal < RENEWALS; renewal++) {
      await sleep(held.ttlMs / 4);
      const renewedMs = performance.now();
      held.ttlMs = (await this.#client.leaseKeepAlive(id)).ttlSeconds * 1000;
      held.renewedMs = renewedMs;
    }
  }
}
