import { silentLogger, VirtualClock } from '@wherry/daemon';
import { createMemoryStore } from '@wherry/store/client';
import { expect, it } from 'vitest';
import { StoreStorage } from '../storage/client-storage.ts';
import { isStorageError } from '../storage/storage.ts';
import { compactRegularly } from './maintenance.ts';

const INTERVAL_MS = 300_000;

it('of several servers one compacts, up to where the store stood an interval ago', async () => {
  const clock = new VirtualClock();
  const client = createMemoryStore({ clock });
  const compacted: number[] = [];
  const compact = client.compact.bind(client);
  client.compact = (revision, options) => {
    compacted.push(revision);
    return compact(revision, options);
  };
  const storage = new StoreStorage(client, clock);
  const stop = new AbortController();
  const servers = [1, 2, 3].map(() => compactRegularly(storage, clock, silentLogger, INTERVAL_MS, stop.signal));
  const stoodAt: number[] = [];
  for (let interval = 0; interval < 5; interval++) {
    await storage.create(`/registry/configmaps/default/${interval}`, Buffer.from('{}'));
    await clock.advance(INTERVAL_MS);
    stoodAt.push(await storage.currentRevision());
  }
  // In the first interval nobody knows yet where the store stood before.
  expect(compacted).toEqual(stoodAt.slice(0, 4));
  const past = storage.list('/registry/', { revision: 2, limit: 0 });
  await expect(past).rejects.toSatisfy((error) => isStorageError(error, 'compacted'));
  stop.abort();
  await Promise.all(servers);
  await storage.close();
});
