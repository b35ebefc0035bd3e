import { Scope, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type Storage,
  type StorageBatch,
  StorageError,
  type StorageWatch,
  type StoredList,
} from '../storage/storage.ts';
import { encodingOf } from './encoding.ts';
import { keepServing } from './recovery.ts';
import { retentionByAge } from './retention.ts';
import { keepSlowWatchers } from './slow-watchers.ts';
import { WatchCache } from './watch-cache.ts';

const PAST_REVISIONS = 5_000;

interface Listed {
  readonly revision: number;
}

/** An empty store that records the start revisions that it is asked for. */
class EmptyStorage implements Pick<Storage, 'list' | 'watch' | 'currentRevision'> {
  readonly listedAt: number[] = [];
  readonly watchedFrom: number[] = [];
  revision = 10;
  onList: (options: Listed) => void = () => {};
  onWatch: () => void = () => {};

  async currentRevision(): Promise<number> {
    return this.revision;
  }

  async list(_prefix: string, options: Listed): Promise<StoredList> {
    this.listedAt.push(options.revision);
    this.onList(options);
    return { revision: options.revision === 0 ? this.revision : options.revision, items: [], remaining: 0 };
  }

  watch(_prefix: string, from: number, signal: AbortSignal): StorageWatch {
    this.watchedFrom.push(from);
    const { onWatch, revision } = this;
    return {
      requestProgress: () => undefined,
      async *[Symbol.asyncIterator](): AsyncIterator<StorageBatch> {
        onWatch();
        yield { revision, events: [] };
        await stallFreeClock.sleep(60_000, signal).catch(() => undefined);
      },
    };
  }
}

const failures: unknown[] = [];

const cacheOf = (storage: EmptyStorage): WatchCache =>
  new WatchCache({
    rules: {
      pastRevisions: PAST_REVISIONS,
      progressPeriodMs: 0,
      recovery: keepServing,
      slowWatchers: keepSlowWatchers,
      newRetention: () => retentionByAge,
    },
    storage: storage as Pick<Storage, keyof EmptyStorage & keyof Storage> as Storage,
    clock: stallFreeClock,
    logger: silentLogger,
    defer: setImmediate,
  });

async function started(
  storage: EmptyStorage,
  addMore?: (cache: WatchCache) => Promise<unknown>,
): Promise<{ readonly cache: WatchCache; readonly scope: Scope }> {
  const scope = new Scope('test', silentLogger, (_, error) => failures.push(error));
  const cache = cacheOf(storage);
  await cache.start(scope, async () => void (await addMore?.(cache)));
  return { cache, scope };
}

const compacted = (): never => {
  throw new StorageError('compacted', 'history is gone', undefined);
};

it('retries when the store is unreachable during a reload', async () => {
  const storage = new EmptyStorage();
  storage.onWatch = () => {
    if (storage.watchedFrom.length !== 1) {
      return;
    }
    storage.revision = 30;
    compacted();
  };
  storage.onList = () => {
    if (storage.listedAt.length === 2) {
      throw new StorageError('unavailable', 'no leader', undefined);
    }
  };
  const { cache, scope } = await started(storage);
  await cache.reached(30, 5_000);
  await scope.close();
  expect(failures).toEqual([]);
  expect(storage.watchedFrom).toEqual([2, 31]);
});

it('a starting server loads recent history, and is ready once it has caught up', async () => {
  const storage = new EmptyStorage();
  storage.revision = PAST_REVISIONS + 700;
  const things = {
    prefix: '/registry/a.example/things/',
    namespaced: false,
    encoding: encodingOf('Thing', 'a.example/v1'),
    attributesOf: () => ({ labels: {}, fields: {} }),
  };
  const { cache, scope } = await started(storage, (before) => before.fill(things, new AbortController().signal));
  expect(storage.listedAt).toEqual([700, 700]);
  expect(storage.watchedFrom).toEqual([701]);
  expect(cache.revision).toBe(PAST_REVISIONS + 700);
  await scope.close();
});

it('a server that starts after a compaction loads the latest revision', async () => {
  const storage = new EmptyStorage();
  storage.revision = PAST_REVISIONS + 700;
  storage.onList = ({ revision }) => {
    if (revision !== 0) {
      compacted();
    }
  };
  const { scope } = await started(storage);
  expect(storage.listedAt).toEqual([700, 0]);
  expect(storage.watchedFrom).toEqual([PAST_REVISIONS + 701]);
  await scope.close();
});

it('reads wait until the caches have caught up', async () => {
  const storage = new EmptyStorage();
  storage.revision = 700;
  const scope = new Scope('test', silentLogger, (_, error) => failures.push(error));
  const cache = cacheOf(storage);
  expect(await cache.reached(0, 20)).toBe(false);
  await cache.start(scope);
  expect(storage.listedAt).toEqual([1]);
  expect(await cache.reached(0, 20)).toBe(true);
  await scope.close();
});

describe('a faulty batch', () => {
  const put = (name, revision, value = `{"kind":"Thing","apiVersion":"v1","metadata":{"name":"${name}"}}`) => ({
    kind: 'put',
    key: `/registry/things/${name}`,
    value: Buffer.from(value),
    revision,
  });

  /** Follows a store that has these events after revision 10. */
  async function follow(...events) {
    const storage = new EmptyStorage();
    const failed = Promise.withResolvers();
    const resumed = Promise.withResolvers();
    let watches = 0;
    storage.watch = (_prefix, from) => ({
      requestProgress: () => undefined,
      async *[Symbol.asyncIterator]() {
        if (++watches > 1) {
          resumed.resolve(from);
        }
        yield { revision: 10, events: [] };
        yield { revision: 20, events: events.filter(({ revision }) => revision >= from) };
      },
    });
    const scope = new Scope('test', silentLogger, (_, error) => failed.resolve(error.message));
    onTestFinished(() => scope.close());
    const cache = cacheOf(storage);
    const things = cache.add({
      prefix: '/registry/things/',
      namespaced: false,
      encoding: encodingOf('Thing', 'v1'),
      attributesOf: () => ({ labels: {}, fields: {} }),
    });
    await cache.start(scope);
    return { things, outcome: await Promise.race([failed.promise, resumed.promise]) };
  }

  it('is followed past a value that cannot be decoded', async () => {
    const { things, outcome } = await follow(put('a', 11), put('b', 12, 'not JSON'), put('c', 13));
    expect([outcome, things.history.end]).toEqual([21, 2]);
    expect(() => things.reset([put('a', 11)], 10)).toThrow('The list at revision 10 has /registry/things/a of 11');
  });

  it('fails the server if its revisions go back', async () => {
    const { outcome } = await follow(put('a', 12), put('b', 11));
    expect(outcome).toBe('Invariant broken: /registry/things/b of 11 follows 12');
  });
});
