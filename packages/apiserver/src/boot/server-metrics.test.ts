import { afterAll, beforeAll, expect, test } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

let api: TestServer;

beforeAll(async () => {
  api = await startTestServer();
});
afterAll(() => api[Symbol.asyncDispose]());

/** The value of one line of /metrics. */
async function metric(line: string): Promise<number | undefined> {
  const { text } = await api.request('GET', '/metrics');
  const found = text.split('\n').find((one) => one.startsWith(`${line} `));
  return found === undefined ? undefined : Number(found.slice(line.length));
}

test('a server reports its object counts, under the old and the new metric name', async () => {
  const body = { metadata: { name: 'a' }, data: { a: 'x'.repeat(1000) } };
  await api.request('POST', '/api/v1/namespaces/default/configmaps', { body });
  const count = (await api.request('GET', '/api/v1/configmaps')).json.items?.length;
  expect(await metric('apiserver_storage_objects{resource="configmaps"}')).toBe(count);
  expect(await metric('apiserver_resource_objects{group="",resource="configmaps"}')).toBe(count);
  const size = await metric('apiserver_resource_size_estimate_bytes{group="",resource="configmaps"}');
  expect(size).toBeGreaterThan(1000);
});

test('a server reports unavailable APIServices, and how often they became so', async () => {
  const services = '/apis/apiregistration.k8s.io/v1/apiservices';
  const name = 'v1.far.example';
  const spec = { group: 'far.example', version: 'v1', groupPriorityMinimum: 100, versionPriority: 10 };
  await api.request('POST', services, { body: { metadata: { name }, spec } });
  expect(await metric(`aggregator_unavailable_apiservice{name="${name}"}`)).toBe(0);
  const say = (status: string) =>
    api.request('PATCH', `${services}/${name}/status`, {
      body: { status: { conditions: [{ type: 'Available', status, reason: 'ServiceNotFound' }] } },
      contentType: 'application/merge-patch+json',
    });
  for (const status of ['False', 'True', 'False']) await say(status);
  expect(await metric(`aggregator_unavailable_apiservice{name="${name}"}`)).toBe(1);
  const losses = `aggregator_unavailable_apiservice_total{name="${name}",reason="ServiceNotFound"}`;
  expect(await metric(losses)).toBe(2);
});

test('a server reports authentication attempts and watch events', async () => {
  const configMaps = '/api/v1/namespaces/default/configmaps';
  const sent = 'apiserver_watch_events_total{group="",version="v1",resource="configmaps"}';
  const before = (await metric(sent)) ?? 0;
  const watch = await api.watch(`${configMaps}?watch=1`);
  while ((await watch.next())?.object.metadata?.name !== 'a');
  expect(await metric(sent)).toBeGreaterThan(before);
  watch.close();
  const refused = 'authentication_attempts{result="failure"}';
  expect(await metric(refused)).toBeUndefined();
  await api.request('GET', configMaps, { user: null });
  expect(await metric(refused)).toBe(1);
  await api.request('GET', configMaps, { user: { name: 'eve', groups: [] } });
  expect(await metric('authorization_attempts_total{result="no-opinion"}')).toBe(1);
  expect(await metric('apiserver_client_certificate_expiration_seconds_bucket{le="43200"}')).toBe(0);
  expect(await metric('apiserver_client_certificate_expiration_seconds_bucket{le="86400"}')).toBeGreaterThan(0);
});
