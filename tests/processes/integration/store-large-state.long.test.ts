import { randomBytes } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { EtcdClient } from '../../harness/etcd/client.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

const KEYS = 5_000;
const pool = randomBytes(1 << 20);
const nthValue = (n) => pool.subarray(n, n + 4000 + (n % 3000));
let store: StoreProcesses;
afterEach(() => store.close());

it('members whose values are in files agree after a failover, a received snapshot and a compaction', async () => {
  store = await StoreProcesses.make(3, ['--snapshot-count=4000', '--snapshot-catchup-entries=100']);
  store.startAll();
  const first = await store.leader();
  const client = await store.client();
  const written = new Map();
  let next = 0;
  const write = async (count) => {
    const end = next + count;
    const writer = async () => {
      for (let n = next; n < end; n = next) {
        next++;
        written.set((await client.put({ key: `/k/${n % KEYS}`, value: nthValue(n) })).revision, n);
      }
    };
    await Promise.all(Array.from({ length: 32 }, writer));
  };
  const agree = async () => {
    const { revision } = await client.range({ key: 'none' });
    const hashes = [];
    for (const { clientUrl } of store.members) {
      const etcd = await EtcdClient.serving(clientUrl, await store.tls());
      const { code, messages } = await etcd.call('Maintenance/HashKV', { revision }).finally(() => etcd.close());
      expect(code).toBe(0);
      hashes.push(messages[0].hash);
    }
    expect(new Set(hashes).size).toBe(1);
    expect(hashes[0]).toBeDefined();
    return revision;
  };
  const files = async () => (await readdir(join(store.folder, `store-${first + 1}`, 'member', 'slabs'))).length;

  await write(KEYS);
  await store.stop(first, 'SIGKILL');
  await store.leader([0, 1, 2].filter((index) => index !== first));
  await client.range({ key: 'none' });
  await write(3 * KEYS);
  store.start(first);
  const revision = await agree();
  let events = 0;
  for await (const batch of client.watch({ key: '/k/', rangeEnd: '/k0', startRevision: 1 })) {
    for (const { kv } of batch.events) {
      expect(kv.value.equals(nthValue(written.get(kv.modRevision)))).toBe(true);
    }
    events += batch.events.length;
    if (batch.revision >= revision) {
      break;
    }
  }
  expect(events).toBe(4 * KEYS);

  const before = await files();
  await client.compact(revision);
  await eventually('the compaction frees files', async () => expect(await files()).toBeLessThan(before - 10));
  await agree();
}, 180_000);
