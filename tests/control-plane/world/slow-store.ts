import type { Random } from '@wherry/daemon';
import type { Life } from '@wherry/simulation';
import { type StoreClient, StoreError, type StoreWatch, type WatchBatch } from '@wherry/store/client';

export interface StoreConditions {
  /** Maximum request latency. Half of it passes before the request takes effect. */
  delayMsMax: number;
  /** Fraction of the writes whose outcome the API server does not learn. */
  unknown: number;
  /** Maximum delay of events for the API servers' watch caches. */
  watchLagMsMax: number;
}

/** Wraps an API server's store client with latency, and with occasional leader changes during a write. */
export function slowStore(store: StoreClient, life: Life, random: Random, conditions: StoreConditions): StoreClient {
  const wait = (): Promise<void> => life.sleep((random.next() * conditions.delayMsMax) / 2);
  const slow =
    <A extends unknown[], R>(call: (...args: A) => Promise<R>, writes = false) =>
    async (...args: A): Promise<R> => {
      await wait();
      const dice = writes ? random.next() : 1;
      if (dice < conditions.unknown / 2) throw new StoreError('leaderChanged');
      const answer = await call.apply(store, args);
      await wait();
      if (dice < conditions.unknown) throw new StoreError('leaderChanged');
      return answer;
    };
  return {
    range: slow(store.range),
    put: slow(store.put, true),
    deleteRange: slow(store.deleteRange, true),
    txn: slow(store.txn, true),
    compact: slow(store.compact),
    leaseGrant: slow(store.leaseGrant),
    leaseRevoke: slow(store.leaseRevoke),
    leaseKeepAlive: slow(store.leaseKeepAlive),
    leaseTimeToLive: slow(store.leaseTimeToLive),
    status: slow(store.status),
    watch: (request, options) => lagging(store.watch(request, options), life, random, conditions, options?.signal),
    // The underlying client is shared.
    close: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}

function lagging(
  watch: StoreWatch,
  life: Life,
  random: Random,
  conditions: StoreConditions,
  signal = new AbortController().signal,
): StoreWatch {
  return {
    requestProgress: () => watch.requestProgress(),
    close: () => watch.close(),
    [Symbol.dispose]: () => watch.close(),
    async *[Symbol.asyncIterator](): AsyncIterator<WatchBatch, undefined> {
      const arriving: Promise<WatchBatch | undefined>[] = [];
      let arrived = Promise.withResolvers<void>();
      let lastMs = 0;
      const tell = (batch: Promise<WatchBatch | undefined>) => {
        batch.catch(() => undefined);
        arriving.push(batch);
        arrived.resolve();
      };
      // Delays events without reducing their throughput.
      const read = async () => {
        for await (const batch of watch) {
          lastMs = Math.max(lastMs, life.monotonicMs() + random.next() * conditions.watchLagMsMax);
          tell(life.sleep(lastMs - life.monotonicMs(), signal).then(() => batch));
        }
        tell(Promise.resolve(undefined));
      };
      read().catch((error: unknown) => tell(Promise.reject(error)));
      for (;;) {
        if (arriving.length === 0) await arrived.promise;
        arrived = Promise.withResolvers();
        const batch = await arriving.shift();
        // A dead process never resumes.
        if (life.isDead) await new Promise(() => undefined);
        if (batch === undefined) return undefined;
        yield batch;
      }
    },
  };
}
