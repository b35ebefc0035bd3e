import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

const core = '/api/v1/namespaces/default';
let api: TestServer;

beforeAll(async () => {
  api = await startTestServer();
  await api.request('POST', `${core}/serviceaccounts`, { body: { metadata: { name: 'default' } } });
});
afterAll(async () => {
  await api[Symbol.asyncDispose]();
});

async function create(path, body) {
  const { status, json } = await api.request('POST', path, { body });
  expect(status, json.message).toBe(201);
  return json;
}
const createPod = (name, spec = {}) =>
  create(`${core}/pods`, { metadata: { name }, spec: { containers: [{ name: 'c', image: 'i' }], ...spec } });
const codeOf = async (method, path) => (await api.request(method, path)).status;

describe('a pod that is deleted without a grace period', () => {
  it.each([
    ['unscheduled', {}, [''], ['MODIFIED 0', 'DELETED 0']],
    ['forced', { nodeName: 'n' }, ['gracePeriodSeconds=0'], ['MODIFIED 0', 'DELETED 0']],
    ['ended', { nodeName: 'n' }, ['', 'gracePeriodSeconds=0'], ['MODIFIED 30', 'MODIFIED 0', 'DELETED 0']],
  ])('is marked before it is removed: %s', async (name, spec, queries, expected) => {
    const pod = await createPod(name, spec);
    const watch = await api.watch(`${core}/pods?watch=1&resourceVersion=${pod.metadata.resourceVersion}`);
    for (const query of queries) {
      await api.request('DELETE', `${core}/pods/${name}?${query}`);
    }
    const seen = [];
    while (!seen.at(-1)?.startsWith('DELETED')) {
      const { type, object } = await watch.next();
      seen.push(`${type} ${object.metadata.deletionTimestamp && object.metadata.deletionGracePeriodSeconds}`);
    }
    watch.close();
    expect(seen).toEqual(expected);
  });

  it('stays unmarked after a dry run', async () => {
    await createPod('dry');
    const deleted = await api.request('DELETE', `${core}/pods/dry?dryRun=All`);
    expect(deleted.json.metadata.deletionGracePeriodSeconds).toBe(0);
    expect((await api.request('GET', `${core}/pods/dry`)).json.metadata.deletionTimestamp).toBeUndefined();
  });

  it('is removed under a precondition on its resourceVersion', async () => {
    const { resourceVersion } = (await createPod('exact')).metadata;
    const { status } = await api.request('DELETE', `${core}/pods/exact`, {
      body: { preconditions: { resourceVersion } },
    });
    expect([status, await codeOf('GET', `${core}/pods/exact`)]).toEqual([200, 404]);
  });
});

describe('the query of a DELETE', () => {
  it('takes a negative grace period as one second', async () => {
    await createPod('negative', { nodeName: 'n' });
    await api.request('DELETE', `${core}/pods/negative?gracePeriodSeconds=-1`);
    const { json } = await api.request('GET', `${core}/pods/negative`);
    expect(json.metadata.deletionGracePeriodSeconds).toBe(1);
  });

  it.each(['uid=other', 'resourceVersion=1'])('has the precondition %s', async (query) => {
    const { name } = (await create(`${core}/configmaps`, { metadata: { generateName: 'guarded-' } })).metadata;
    expect(await codeOf('DELETE', `${core}/configmaps/${name}?${query}`)).toBe(409);
  });

  it('gets 202 with orphanDependents=false only while the object stays', async () => {
    await create(`${core}/configmaps`, { metadata: { name: 'held', finalizers: ['example.com/a'] } });
    await create(`${core}/configmaps`, { metadata: { name: 'free' } });
    expect(await codeOf('DELETE', `${core}/configmaps/held?orphanDependents=false`)).toBe(202);
    expect(await codeOf('DELETE', `${core}/configmaps/free?orphanDependents=false`)).toBe(200);
  });

  it('gives a continue token for the rest of a collection with a limit', async () => {
    for (const name of ['a', 'b']) {
      await create(`${core}/secrets`, { metadata: { name } });
    }
    const { json } = await api.request('DELETE', `${core}/secrets?limit=1`);
    const rest = await api.request('DELETE', `${core}/secrets?limit=1&continue=${json.metadata.continue}`);
    expect(rest.json.items.map(({ metadata }) => metadata.name)).toEqual(['b']);
  });
});

describe('rules of single kinds', () => {
  it.each(['system-node-critical', 'system-cluster-critical'])('the PriorityClass %s stays', async (name) => {
    const { status, json } = await api.request('DELETE', `/apis/scheduling.k8s.io/v1/priorityclasses/${name}`);
    expect([status, json.message]).toEqual([
      403,
      `priorityclasses.scheduling.k8s.io "${name}" is forbidden: this is a system priority class and cannot be deleted`,
    ]);
  });

  it('a Service takes its Endpoints with it, also when its last finalizer goes', async () => {
    const spec = { ports: [{ port: 80 }] };
    await create(`${core}/services`, { metadata: { name: 'plain' }, spec });
    await create(`${core}/services`, { metadata: { name: 'held', finalizers: ['example.com/a'] }, spec });
    for (const name of ['plain', 'held']) {
      await create(`${core}/endpoints`, { metadata: { name } });
    }
    await api.request('DELETE', `${core}/services/plain?dryRun=All`);
    expect(await codeOf('GET', `${core}/endpoints/plain`)).toBe(200);
    for (const name of ['plain', 'held']) {
      await api.request('DELETE', `${core}/services/${name}`);
    }
    expect(await codeOf('GET', `${core}/endpoints/plain`)).toBe(404);
    expect(await codeOf('GET', `${core}/endpoints/held`)).toBe(200);
    await api.request('PATCH', `${core}/services/held`, {
      body: { metadata: { finalizers: null } },
      headers: { 'content-type': 'application/merge-patch+json' },
    });
    expect(await codeOf('GET', `${core}/endpoints/held`)).toBe(404);
  });

  it('an Event is never held for the garbage collector', async () => {
    await create(`${core}/events`, { metadata: { name: 'e' }, involvedObject: { namespace: 'default' } });
    await api.request('DELETE', `${core}/events/e?propagationPolicy=Foreground`);
    expect(await codeOf('GET', `${core}/events/e`)).toBe(404);
  });

  it('a Namespace gets the finalizer of the propagation policy of its first DELETE', async () => {
    await create('/api/v1/namespaces', { metadata: { name: 'owner' } });
    await api.request('DELETE', '/api/v1/namespaces/owner?propagationPolicy=Orphan');
    const { json } = await api.request('DELETE', '/api/v1/namespaces/owner?propagationPolicy=Foreground');
    expect(json.metadata.finalizers).toEqual(['orphan']);
  });
});
