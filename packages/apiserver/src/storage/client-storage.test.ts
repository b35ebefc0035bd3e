import { createMetrics } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { createMemoryStore } from '@wherry/store/client';
import { afterEach, expect, it } from 'vitest';
import { encodeObject } from '../codecs/protobuf/encode.ts';
import { startTestServer } from '../testing/test-server.ts';
import { ClientStorage } from './client-storage.ts';
import { MeteredStorage } from './metered-storage.ts';

const client = createMemoryStore({ clock: stallFreeClock });
const bytes = (text: string) => Buffer.from(text);
afterEach(() => client.deleteRange({ key: '\0', rangeEnd: '\0' }));

it('keeps clusters with different prefixes apart', async () => {
  const [one, two] = ['/one', '/one2'].map((prefix) => new ClientStorage(client, stallFreeClock, prefix));
  if (one === undefined || two === undefined) {
    throw new Error('there are two');
  }
  const key = '/registry/pods/default/a';
  const stop = new AbortController();
  const watch = one.watch('/registry/', (await one.currentRevision()) + 1, stop.signal);
  await two.create(key, bytes('2'));
  await one.create(key, bytes('1'));
  expect(await one.get(key)).toMatchObject({ key, value: bytes('1') });
  expect((await two.list('/registry/', { revision: 0, limit: 0 })).items).toMatchObject([{ key, value: bytes('2') }]);
  for await (const { events } of watch) {
    expect(events).toMatchObject([{ key, value: bytes('1') }]);
    break;
  }
  expect(await one.create(key, bytes('3'))).toMatchObject({ done: false, current: { key, value: bytes('1') } });
  expect((await client.range({ key: '/one/pods/default/a' })).count).toBe(1);
});

it("serves what upstream's API server has stored as protobuf", async () => {
  await using api = await startTestServer();
  const stored = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'old', namespace: 'default' },
    data: { a: 'b' },
  };
  const value = encodeObject(stored);
  expect(value.subarray(0, 4).toString()).toBe('k8s\0');
  await api.storage.create('/registry/configmaps/default/old', value);
  const path = '/api/v1/namespaces/default/configmaps/old';
  const { json } = await api.request('GET', path);
  expect(json).toMatchObject(stored);
  const changed = await api.request('PUT', path, { body: { ...json, data: { a: 'c' } } });
  expect(changed.json).toMatchObject({ data: { a: 'c' } });
  expect((await api.storage.get('/registry/configmaps/default/old'))?.value.toString()).toContain('"data":{"a":"c"}');
});

it('records requests in upstream’s metrics', async () => {
  const metrics = createMetrics();
  const storage = new MeteredStorage(new ClientStorage(client, stallFreeClock), stallFreeClock, metrics);
  await storage.create('/registry/minions/a', bytes('1'));
  await storage.get('/registry/services/specs/default/a');
  await expect(storage.list('/registry/', { revision: 1e9, limit: 0 })).rejects.toThrow('future revision');
  const text = await metrics.registry.metrics();
  for (const line of [
    'etcd_requests_total{operation="create",group="",resource="nodes"} 1',
    'etcd_request_duration_seconds_count{operation="get",group="",resource="services"} 1',
    'etcd_request_errors_total{operation="list",group="",resource=""} 1',
  ]) {
    expect(text).toContain(line);
  }
  const { sizeBytes } = await storage.status();
  expect(sizeBytes).toBeGreaterThan(0);
  expect(text).toContain(`apiserver_storage_size_bytes{storage_cluster_id="etcd-0"} ${sizeBytes}\n`);
});
