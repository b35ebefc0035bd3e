import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { runCrdController } from '../controllers/crd-controller.ts';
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

test('a server reports its version', async () => {
  const { gitVersion } = (await api.request('GET', '/version')).json;
  const { text } = await api.request('GET', '/metrics');
  expect(/^kubernetes_build_info\{.*git_version="([^"]*)".*\} (.*)/m.exec(text)?.slice(1)).toEqual([gitVersion, '1']);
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
  for (const status of ['False', 'True', 'False']) {
    await say(status);
  }
  expect(await metric(`aggregator_unavailable_apiservice{name="${name}"}`)).toBe(1);
  const losses = `aggregator_unavailable_apiservice_total{name="${name}",reason="ServiceNotFound"}`;
  expect(await metric(losses)).toBe(2);
});

test('the series of a deleted kind go, and start anew when it is defined again', async () => {
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
  const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const name = 'things.gone.example';
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
  const spec = { group: 'gone.example', scope: 'Cluster', names: { plural: 'things', kind: 'Thing' }, versions };
  const page = async () => (await api.request('GET', '/metrics')).text;
  const list = async () => (await api.request('GET', '/apis/gone.example/v1/things')).status;
  for (let round = 0; round < 2; round++) {
    await api.request('POST', definitions, { body: { metadata: { name }, spec } });
    await expect.poll(list).toBe(200);
    expect(await page()).toMatch(/^apiserver_request_total\{verb="LIST",group="gone.example".*code="200"\} 1$/m);
    await api.request('DELETE', `${definitions}/${name}`);
    await expect.poll(async () => (await api.request('GET', `${definitions}/${name}`)).status).toBe(404);
    await expect.poll(page).not.toContain('gone.example');
  }
});

test('of deleted APIServices only the last eight keep their series', async () => {
  const services = '/apis/apiregistration.k8s.io/v1/apiservices';
  for (let index = 0; index < 10; index++) {
    const spec = { group: `old${index}.example`, version: 'v1', groupPriorityMinimum: 100, versionPriority: 10 };
    const name = `v1.${spec.group}`;
    await api.request('POST', services, { body: { metadata: { name }, spec } });
    await api.request('PATCH', `${services}/${name}/status`, {
      body: { status: { conditions: [{ type: 'Available', status: 'False', reason: 'ServiceNotFound' }] } },
      contentType: 'application/merge-patch+json',
    });
    await api.request('DELETE', `${services}/${name}`);
  }
  const { text } = await api.request('GET', '/metrics');
  expect(text.match(/(?<=v1\.old)\d/g)?.join('')).toBe('23456789');
});

test('a server reports authentication attempts and watch events', async () => {
  const configMaps = '/api/v1/namespaces/default/configmaps';
  const sent = 'apiserver_watch_events_total{group="",version="v1",resource="configmaps"}';
  const before = (await metric(sent)) ?? 0;
  const watch = await api.watch(`${configMaps}?watch=1`);
  while ((await watch.next())?.object.metadata?.name !== 'a') {}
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
