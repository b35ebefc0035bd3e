// Damaged values, written straight into the store.
import { groupVersion, resources } from '@wherry/api';
import { mitigationNames, seededRandom, silentLogger, systemClock } from '@wherry/daemon';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runCrdController } from '../controllers/crd-controller.ts';
import { whenWhole } from '../startup/informer-sync.ts';
import { damages } from '../testing/damage.ts';
import { allApis, startTestServer } from '../testing/test-server.ts';

const CORE = '/api/v1/namespaces/default';
const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const TOYS = '/apis/shop.example/v1/namespaces/default/toys';
const GARBAGE = 'garbage';
const UPSTREAM = new Set();

const named = (name, fields = {}) => ({ metadata: { name }, ...fields });
const pod = (name, cpu = '1') =>
  named(name, { spec: { containers: [{ name: 'c', image: 'i', resources: { limits: { cpu } } }] } });

async function start(options = {}) {
  const api = await startTestServer({ ...allApis, ...options });
  onTestFinished(() => api[Symbol.asyncDispose]());
  const { storage, server } = api;
  /** Deletes the key if there is no value. */
  async function put(key, value) {
    const old = await storage.get(key);
    if (value === undefined) {
      await storage.delete(key, old.revision);
    } else if (old === undefined) {
      await storage.create(key, Buffer.from(value));
    } else {
      await storage.update(key, Buffer.from(value), old.revision);
    }
    await server.registry.objects.fresh();
  }
  const status = async (method, path, body) => (await api.request(method, path, { body })).status;
  async function create(path, body) {
    const response = await api.request('POST', path, { body });
    expect(response.status, response.text).toBe(201);
    await server.registry.objects.fresh();
    return response.json;
  }
  async function defineToys() {
    const ending = new AbortController();
    onTestFinished(() => ending.abort());
    void runCrdController(server, systemClock, silentLogger, ending.signal);
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const spec = { group: 'shop.example', scope: 'Namespaced', names: { plural: 'toys', kind: 'Toy' }, versions };
    await create(CRDS, named('toys.shop.example', { spec }));
    const definition = () => api.request('GET', `${CRDS}/toys.shop.example`);
    await vi.waitFor(async () => expect((await definition()).text).toContain('InitialNamesAccepted'), 60_000);
    await server.customKinds.settled();
  }
  return { ...api, put, status, create, defineToys };
}

describe.each([
  ['mitigated', new Set(mitigationNames)],
  ['upstream', UPSTREAM],
])('with %s failures', (_, mitigations) => {
  it('each damage to each kind harms only its resource, until the key is deleted', async () => {
    const random = seededRandom(fc.readConfigureGlobal().seed);
    const { server, request, watch, put, status, create, defineToys } = await start({ mitigations });
    await defineToys();
    const storedKinds = new Set([...server.kinds.all()].flatMap(({ storedKind }) => storedKind ?? []));
    expect(storedKinds.size).toBeGreaterThan(60);
    for (const { group, apiVersion, resource, kind, namespaced, cache } of storedKinds) {
      const namespace = namespaced ? 'kube-public' : undefined;
      const key = cache.key(namespace, 'broken');
      const list = `/${group === '' ? 'api' : 'apis'}/${apiVersion}/${resource}?limit=500`;
      const object = { kind, apiVersion, metadata: { name: 'broken', namespace, uid: 'u' } };
      const others = await watch(`${CORE}/secrets?watch=1&resourceVersion=${server.watchCache.revision}`);
      for (const [name, damage] of Object.entries(damages)) {
        await put(key, damage(object, random));
        const expected = { code: 500, message: expect.stringContaining(key) };
        expect((await request('GET', list)).json, `${name} at ${key}`).toMatchObject(expected);
      }
      await create(`${CORE}/secrets`, named(resource));
      expect(await others.next()).toMatchObject({ type: 'ADDED', object: named(resource) });
      others.close();
      await put(key, undefined);
      expect(await status('GET', list), list).toBe(200);
    }
  }, 120_000);

  it('a server starts although all of its own objects are damaged', async () => {
    const { storage, put } = await start();
    const { items } = await storage.list('/registry/', { revision: 0, limit: 0 });
    for (const { key } of items) {
      await put(key, GARBAGE);
    }
    const { status } = await start({ storage, mitigations });
    expect(await status('GET', '/api/v1/pods')).toBe(200);
    expect(await status('GET', '/api/v1/namespaces')).toBe(mitigations === UPSTREAM ? 429 : 500);
  });

  it('a server that starts after the deletion serves the resource', async () => {
    const { storage, put } = await start();
    await put('/registry/configmaps/default/a', GARBAGE);
    await put('/registry/configmaps/default/a', undefined);
    const { status } = await start({ storage, mitigations });
    expect(await status('GET', `${CORE}/configmaps`)).toBe(200);
  });

  it.each([
    ['validatingwebhookconfigurations/a', 403],
    ['mutatingwebhookconfigurations/a', 403],
    ['validatingadmissionpolicies/a', 403],
    ['mutatingadmissionpolicybindings/a', 403],
    ['limitranges/default/a', 403],
    ['resourcequotas/default/a', 403],
    ['limitranges/kube-public/a', 201],
    ['resourcequotas/kube-public/a', 201],
  ])('a server that starts without the key of %s answers a new pod with %i', async (path, expected) => {
    const first = await start();
    await first.create(`${CORE}/serviceaccounts`, named('default'));
    await first.put(`/registry/${path}`, 'k8s:enc:aescbc:v1:lost:');
    const { status, put } = await start({ storage: first.storage, mitigations });
    expect(await status('POST', `${CORE}/pods`, pod('a'))).toBe(expected);
    await put(`/registry/${path}`, undefined);
    expect(await status('POST', `${CORE}/pods`, pod('b'))).toBe(201);
  });
});

it('a Secret that is unreadable at the start stops all Secrets and readiness', async () => {
  const first = await start();
  await first.put('/registry/secrets/kube-public/a', GARBAGE);
  const { server, status, put } = await start({ storage: first.storage });
  const codes = () => Promise.all(['', '?limit=1', '/b'].map((rest) => status('GET', `${CORE}/secrets${rest}`)));
  expect(await codes()).toEqual([429, 200, 404]);
  expect(await status('GET', `${CORE}/secrets?watch=1`)).toBe(429);
  expect(whenWhole.unsynced(server.watchCache, server.registry.reader)).toBe(
    '1 informers not started yet: [*v1.Secret]',
  );
  await put('/registry/secrets/kube-public/a', undefined);
  expect(await codes()).toEqual([200, 200, 404]);
  expect(whenWhole.unsynced(server.watchCache, server.registry.reader)).toBeUndefined();
});

describe('an object that is overwritten', () => {
  it('can be neither read, changed nor replaced, and its watchers must list again', async () => {
    const { put, status, create, watch } = await start();
    const { metadata } = await create(`${CORE}/configmaps`, named('a'));
    const fromThen = `${CORE}/configmaps?watch=1&resourceVersion=${metadata.resourceVersion}`;
    const open = await watch(fromThen);
    await put('/registry/configmaps/default/a', GARBAGE);
    expect(await open.next()).toMatchObject({ type: 'ERROR', object: { code: 410 } });
    expect(await status('GET', `${CORE}/configmaps/a`)).toBe(500);
    expect(await status('PUT', `${CORE}/configmaps/a`, named('a'))).toBe(500);
    expect(await status('DELETE', `${CORE}/configmaps/a`)).toBe(500);
    expect(await status('POST', `${CORE}/configmaps`, named('a'))).toBe(409);
    await put('/registry/configmaps/default/a', undefined);
    expect(await (await watch(fromThen)).next()).toMatchObject({ type: 'ERROR', object: { code: 410 } });
  });

  it('still limits pods, if it is a LimitRange', async () => {
    const { put, status, create } = await start();
    await create(`${CORE}/serviceaccounts`, named('default'));
    await create(`${CORE}/limitranges`, named('a', { spec: { limits: [{ type: 'Container', max: { cpu: '1' } }] } }));
    await put('/registry/limitranges/default/a', GARBAGE);
    expect(await status('POST', `${CORE}/pods`, pod('large', '2'))).toBe(403);
    expect(await status('POST', `${CORE}/pods`, pod('small', '1'))).toBe(201);
  });

  it('keeps its node port, if it is a Service', async () => {
    const first = await start();
    const spec = { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] };
    await first.create(`${CORE}/services`, named('a', { spec }));
    await first.put('/registry/services/specs/default/a', GARBAGE);
    const { server, status } = await start({ storage: first.storage });
    await expect(server.registry.allocation.repair()).rejects.toThrow('services/specs/default/a');
    await expect(server.registry.allocation.repair()).rejects.toThrow('services/specs/default/a');
    expect(await status('POST', `${CORE}/services`, named('b', { spec }))).toBe(422);
  });

  it('does not make its objects look deleted, if it is a CustomResourceDefinition', async () => {
    const { storage, put, status, defineToys } = await start();
    await defineToys();
    await put('/registry/apiextensions.k8s.io/customresourcedefinitions/toys.shop.example', GARBAGE);
    expect(await status('GET', TOYS)).toBe(200);
    const restarted = await start({ storage });
    expect(await restarted.status('GET', TOYS)).toBe(500);
  });
});

it('a CustomResourceDefinition is not removed before its unreadable object', async () => {
  const { request, put, status, defineToys } = await start();
  await defineToys();
  await put('/registry/shop.example/toys/default/a', GARBAGE);
  const path = `${CRDS}/toys.shop.example`;
  await request('DELETE', path);
  await vi.waitFor(async () => expect((await request('GET', path)).text).toContain('could not list instances'), 60_000);
  await put('/registry/shop.example/toys/default/a', undefined);
  await vi.waitFor(async () => expect(await status('GET', path)).toBe(404), 60_000);
});

it.each([
  [
    resources.configmaps,
    { data: 5 },
    { message: expect.stringContaining('number into Go struct field ConfigMap.data') },
  ],
  [resources.configmaps, { kind: 'Secret' }, { message: expect.stringContaining('unknown conversion') }],
  [resources.configmaps, { apiVersion: 'v9' }, { message: expect.stringContaining('is registered for version "v9"') }],
  [resources.configmaps, { kind: undefined, apiVersion: undefined }, { kind: 'ConfigMap' }],
  [resources.rolebindings, {}, { roleRef: { name: '' } }],
  [
    resources.horizontalpodautoscalers,
    { apiVersion: 'autoscaling/v1', spec: { maxReplicas: 2, targetCPUUtilizationPercentage: 50 } },
    { spec: { minReplicas: 1, metrics: [{ resource: { target: { averageUtilization: 50 } } }] } },
  ],
])('a manifest in the store is decoded, defaulted and converted: $resource %#', async (type, fields, expected) => {
  const { put, request } = await start();
  const apiVersion = groupVersion(type);
  const metadata = { name: 'a', namespace: 'default', uid: 'u', resourceVersion: '1' };
  await put(
    `/registry/${type.resource}/default/a`,
    JSON.stringify({ kind: type.kind, apiVersion, metadata, ...fields }),
  );
  const { json } = await request(
    'GET',
    `/${type.group ? 'apis' : 'api'}/${apiVersion}/namespaces/default/${type.resource}/a`,
  );
  expect(json).toMatchObject(expected);
  expect(json.metadata.resourceVersion).not.toBe('1');
});

it('the error for a damaged Secret quotes none of its data', async () => {
  const { put, request } = await start();
  await put('/registry/secrets/default/a', '{"data":{"a":c2VjcmV0"}}');
  const { status, text } = await request('GET', `${CORE}/secrets/a`);
  expect(status).toBe(500);
  expect(text).not.toContain('c2V');
});
