// Custom resources with a conversion webhook.
import type {
  ApiObject,
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from '@wherry/api';
import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { runCrdController } from '../../controllers/crd-controller.ts';
import { startTestServer, type TestServer } from '../../testing/test-server.ts';
import { type SeenReview, startWebhookServer, type WebhookServer } from '../../testing/webhook-server.ts';

const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const ending = new AbortController();
let api: TestServer;
let hooks: WebhookServer;

const version = (name: string, properties: Record<string, JSONSchemaProps>, storage: boolean) =>
  ({
    name,
    served: true,
    storage,
    schema: { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } },
  }) satisfies CustomResourceDefinitionVersion;
const text: JSONSchemaProps = { type: 'string' };
const v1 = (storage: boolean) => version('v1', { host: text, port: text, note: { ...text, default: 'old' } }, storage);
const v2 = (storage: boolean) => ({
  ...version('v2', { address: text }, storage),
  selectableFields: [{ jsonPath: '.spec.address' }],
});

/** v1 has a host and a port; v2 joins them into one address. */
function convert({ request }: SeenReview): ApiObject[] {
  const { objects, desiredAPIVersion } = request as unknown as { objects: ApiObject[]; desiredAPIVersion: string };
  return objects.map((object) => {
    const { host, port, address } = (object as { spec?: Record<string, string> }).spec ?? {};
    const [name, number] = (address ?? '').split(':');
    const spec = address === undefined ? { address: `${host}:${port}`, extra: 1 } : { host: name, port: number };
    return { ...object, apiVersion: desiredAPIVersion, spec } as ApiObject;
  });
}

const path = (name: string) => `/apis/net.example/${name}/namespaces/default/places`;
const place = (name: string, apiVersion: string, spec: object) => ({
  apiVersion: `net.example/${apiVersion}`,
  kind: 'Place',
  metadata: { name },
  spec,
});
const specs = async (name: string) => (await api.request('GET', path(name))).json.items?.map(({ spec }) => spec);

async function store(versions: readonly CustomResourceDefinitionVersion[]): Promise<void> {
  const target = `${definitions}/places.net.example`;
  const body = { spec: { versions } };
  expect(await api.request('PATCH', target, { body, contentType: 'application/merge-patch+json' })).toMatchObject({
    status: 200,
  });
  await api.server.registry.objects.fresh();
  await api.server.customKinds.settled();
}

beforeAll(async () => {
  hooks = await startWebhookServer();
  api = await startTestServer();
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
  const webhook = { clientConfig: hooks.clientConfig('/convert'), conversionReviewVersions: ['v1'] };
  const body: CustomResourceDefinition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'places.net.example' },
    spec: {
      group: 'net.example',
      scope: 'Namespaced',
      names: { plural: 'places', kind: 'Place' },
      versions: [v1(true), v2(false)],
      conversion: { strategy: 'Webhook', webhook },
    },
  };
  expect(await api.request('POST', definitions, { body })).toMatchObject({ status: 201 });
  await vi.waitFor(async () => expect((await api.request('GET', path('v2'))).status).toBe(200), 60_000);
});
afterAll(async () => {
  ending.abort();
  await api[Symbol.asyncDispose]();
  await hooks[Symbol.asyncDispose]();
});
beforeEach(async () => {
  hooks.answers.set('/convert', (review) => ({ result: { status: 'Success' }, convertedObjects: convert(review) }));
  await store([v1(true), v2(false)]);
  await api.request('DELETE', path('v1'));
  await api.server.registry.objects.fresh();
  hooks.seen.length = 0;
});

describe('a conversion webhook', () => {
  it('is called once per list, and its results are cached', async () => {
    await api.request('POST', path('v1'), { body: place('a', 'v1', { host: 'a', port: '1' }) });
    await api.request('POST', path('v1'), { body: place('b', 'v1', { host: 'b', port: '2', note: 'new' }) });
    expect(hooks.seen).toHaveLength(0);
    await api.server.registry.objects.fresh();
    expect(await specs('v2')).toEqual([{ address: 'a:1' }, { address: 'b:2' }]);
    expect(await specs('v2')).toEqual([{ address: 'a:1' }, { address: 'b:2' }]);
    expect(hooks.seen).toHaveLength(1);
    expect(await api.request('POST', path('v2'), { body: place('c', 'v2', { address: 'c:3' }) })).toMatchObject({
      status: 201,
      json: { apiVersion: 'net.example/v2', spec: { address: 'c:3' } },
    });
    expect((await api.request('GET', `${path('v1')}/c`)).json.spec).toEqual({ host: 'c', port: '3', note: 'old' });
  });

  it('blocks the watch that needs it', async () => {
    const watch = await api.watch(`${path('v2')}?watch=1`);
    await api.request('POST', path('v1'), { body: place('a', 'v1', { host: 'a', port: '1' }) });
    await api.request('DELETE', `${path('v1')}/a`);
    expect(await watch.next()).toMatchObject({ type: 'ADDED', object: { spec: { address: 'a:1' } } });
    expect(await watch.next()).toMatchObject({ type: 'DELETED', object: { spec: { address: 'a:1' } } });
    await api.request('POST', path('v1'), { body: place('b', 'v1', { host: 'b', port: '1' }) });
    expect(await watch.next()).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'b' } } });
    watch.close();
    const all = await api.watch(`${path('v2')}?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan`);
    expect(await all.next()).toMatchObject({ type: 'ADDED', object: { spec: { address: 'b:1' } } });
    all.close();
  });

  it('converts objects that were stored in an earlier storage version', async () => {
    await api.request('POST', path('v1'), { body: place('a', 'v1', { host: 'a', port: '1' }) });
    await store([v1(false), v2(true)]);
    hooks.seen.length = 0;
    expect(await specs('v1')).toEqual([{ host: 'a', port: '1', note: 'old' }]);
    expect(hooks.seen).toHaveLength(0);
    expect(await specs('v2')).toEqual([{ address: 'a:1' }]);
    // A no-op write migrates them to the current storage version.
    const same = { body: {}, contentType: 'application/merge-patch+json' };
    expect((await api.request('PATCH', `${path('v2')}/a`, same)).status).toBe(200);
    const stored = await api.storage.get('/registry/net.example/places/default/a');
    expect(stored?.value.toString()).toContain('"apiVersion":"net.example/v2"');
  });

  it('fails only the requests that need it', async () => {
    await api.request('POST', path('v1'), { body: place('a', 'v1', { host: 'a', port: '1' }) });
    await api.server.registry.objects.fresh();
    const said = async (answer: object) => {
      hooks.answers.set('/convert', () => ({ ...answer }));
      const { status, json } = await api.request('GET', `${path('v2')}/a`);
      return [status, json.message];
    };
    const about = 'conversion webhook for net.example/v1, Kind=Place';
    const result = { status: 'Success' };
    expect(await said({ result: { status: 'Failed', message: 'not today' } })).toEqual([
      500,
      `${about} failed: not today`,
    ]);
    expect(await said({ result })).toEqual([500, `${about} returned 0 objects, expected 1`]);
    const other = { ...place('b', 'v2', {}), apiVersion: 'net.example/v2' };
    expect(await said({ result, convertedObjects: [other] })).toEqual([
      500,
      `${about} returned invalid object: must have the same name: a != b`,
    ]);
    expect((await api.request('GET', `${path('v1')}/a`)).status).toBe(200);
  });
});

describe('a field selector', () => {
  const selected = (selector: string, more = '') => `${path('v2')}?fieldSelector=spec.address${selector}${more}`;
  const names = async (target: string, method = 'GET') =>
    (await api.request(method, target)).json.items?.map(({ metadata }) => metadata?.name);
  const add = (name: string, host: string) =>
    api.request('POST', path('v1'), { body: place(name, 'v1', { host, port: '1' }) });
  const move = (name: string, host: string) =>
    api.request('PATCH', `${path('v1')}/${name}`, {
      body: { spec: { host } },
      contentType: 'application/merge-patch+json',
    });

  it('lists and deletes by the object in the requested version', async () => {
    await add('a', 'x');
    await add('b', 'y');
    const { resourceVersion } = (await add('c', 'x')).json.metadata ?? {};
    expect(await names(selected('=y:1', ',metadata.name=b'))).toEqual(['b']);
    expect(await names(selected('=x:1'))).toEqual(['a', 'c']);
    expect(await names(selected('!=x:1'))).toEqual(['b']);
    const page = await api.request('GET', selected('=x:1', '&limit=1'));
    await move('c', 'z');
    expect(await names(selected('=x:1', `&limit=1&continue=${page.json.metadata?.continue}`))).toEqual(['c']);
    await api.server.registry.objects.fresh();
    const past = `&resourceVersion=${resourceVersion}&resourceVersionMatch=Exact`;
    expect(await names(selected('=x:1', past))).toEqual(['a', 'c']);
    expect(await names(selected('=z:1'), 'DELETE')).toEqual(['c']);
    expect(await names(path('v1'))).toEqual(['a', 'b']);
  });

  it('watches objects enter and leave in the requested version', async () => {
    await add('a', 'y');
    await add('b', 'x');
    const watch = await api.watch(selected('=x:1', '&watch=1'));
    await add('c', 'z');
    await move('a', 'x');
    await move('b', 'y');
    await api.request('DELETE', `${path('v1')}/a`);
    for (const [type, name] of [
      ['ADDED', 'b'],
      ['ADDED', 'a'],
      ['DELETED', 'b'],
      ['DELETED', 'a'],
    ]) {
      expect(await watch.next()).toMatchObject({ type, object: { metadata: { name }, spec: { address: 'x:1' } } });
    }
    watch.close();
  });

  it('deletes nothing while the webhook fails', async () => {
    await add('a', 'x');
    hooks.answers.set('/convert', () => ({ result: { status: 'Failure', message: 'down' } }));
    expect((await api.request('DELETE', selected('!=x:1'))).status).toBe(429);
    expect(await names(path('v1'))).toEqual(['a']);
  });
});

it('one object that cannot be converted stops the lists of every namespace', async () => {
  await using other = await startTestServer({ storage: api.storage });
  const mitigations = new Set(['cache-without-quorum']);
  await using mitigated = await startTestServer({ storage: api.storage, mitigations });
  const value = place('kept', 'v1', { host: 'a', port: '1' });
  const stored = { ...value, metadata: { name: 'kept', namespace: 'default', uid: 'u' } };
  await api.storage.create('/registry/net.example/places/default/kept', Buffer.from(JSON.stringify(stored)));
  const webhook = { clientConfig: { url: null, service: { namespace: 'default', name: 'absent' } } };
  const patch = { body: { spec: { conversion: { webhook } } }, contentType: 'application/merge-patch+json' };
  expect((await api.request('PATCH', `${definitions}/places.net.example`, patch)).status).toBe(200);
  await other.server.registry.objects.fresh();
  await other.server.customKinds.settled();
  const empty = '/apis/net.example/v2/namespaces/kube-public/places';
  expect((await other.request('GET', empty)).json).toMatchObject({
    code: 429,
    message: expect.stringContaining('conversion webhook for'),
  });
  expect((await other.request('GET', `${empty}?limit=1`)).status).toBe(200);
  await mitigated.server.registry.objects.fresh();
  await mitigated.server.customKinds.settled();
  expect((await mitigated.request('GET', empty)).status).toBe(200);
});

it('an object is unreadable while the definition lacks its stored version', async () => {
  const stored = { ...place('old', 'v0', {}), metadata: { name: 'old', namespace: 'default', uid: 'u' } };
  await api.storage.create('/registry/net.example/places/default/old', Buffer.from(JSON.stringify(stored)));
  await api.server.registry.objects.fresh();
  const old = `${path('v1')}/old`;
  const patch = { body: {}, contentType: 'application/merge-patch+json' };
  const answers = [
    await api.request('GET', old),
    await api.request('GET', path('v1')),
    await api.request('GET', `${path('v1')}?watch=true`),
    await api.request('PATCH', old, patch),
    await api.request('DELETE', old),
  ];
  const message = expect.stringContaining('request to convert CR from an invalid group/version: net.example/v0');
  for (const { json } of answers) {
    expect(json).toMatchObject({ code: 500, message });
  }

  // A write migrates it, once the version is back.
  const conversion = { strategy: 'None', webhook: null };
  await api.request('PATCH', `${definitions}/places.net.example`, { ...patch, body: { spec: { conversion } } });
  await store([v1(true), v2(false), { ...version('v0', {}, false), served: false }]);
  expect((await api.request('PATCH', old, patch)).status).toBe(200);
  await store([v1(true), v2(false)]);
  expect((await api.request('GET', old)).status).toBe(200);
});
