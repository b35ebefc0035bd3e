import { silentLogger, VirtualClock } from '@wherry/daemon';
import { createMemoryStore } from '@wherry/store/client';
import { expect, it } from 'vitest';
import { ClientStorage } from '../storage/client-storage.ts';
import { isStorageError } from '../storage/storage.ts';
import { compactRegularly } from './maintenance.ts';

const INTERVAL_MS = 300_000;

it('one of several servers compacts, up to the revision of the previous interval', async () => {
  const clock = new VirtualClock();
  const client = createMemoryStore({ clock });
  const compacted: number[] = [];
  const compact = client.compact.bind(client);
  client.compact = (revision, options) => {
    compacted.push(revision);
    return compact(revision, options);
  };
  const storage = new ClientStorage(client, clock);
  const stop = new AbortController();
  const servers = [1, 2, 3].map(() => compactRegularly(storage, clock, silentLogger, INTERVAL_MS, stop.signal));
  const stoodAt: number[] = [];
  for (let interval = 0; interval < 5; interval++) {
    await storage.create(`/registry/configmaps/default/${interval}`, Buffer.from('{}'));
    await clock.advance(INTERVAL_MS);
    stoodAt.push(await storage.currentRevision());
  }
  // The first interval has no previous revision.
  expect(compacted).toEqual(stoodAt.slice(0, 4));
  const past = storage.list('/registry/', { revision: 2, limit: 0 });
  await expect(past).rejects.toSatisfy((error) => isStorageError(error, 'compacted'));
  stop.abort();
  await Promise.all(servers);
  await storage.close();
});
