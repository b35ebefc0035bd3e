// The features that are on by default, and that no test of their own folder shows.
import { decodeJwt } from 'jose';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

const core = '/api/v1/namespaces/default';
const containers = [{ name: 'c', image: 'i' }];
let api: TestServer;

const create = (path: string, name: string, more = {}) =>
  api.request('POST', path, { body: { metadata: { name }, ...more } });
const patch = (path: string, body: object) =>
  api.request('PATCH', path, { body, contentType: 'application/merge-patch+json' });
const tokenOf = async (spec = {}) =>
  (await api.request('POST', `${core}/serviceaccounts/default/token`, { body: { spec } })).json.status.token;

beforeAll(async () => {
  api = await startTestServer();
  await create(`${core}/serviceaccounts`, 'default');
});
afterAll(() => api[Symbol.asyncDispose]());

it.each([
  ['v2', 'APIGroupDiscoveryList'],
  ['v2beta1', 'APIGroupList'],
])('aggregated discovery is not served in v2beta1: asked for %s, it answers %s', async (version, kind) => {
  const accept = `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList,application/json`;
  expect((await api.request('GET', '/apis', { headers: { accept } })).json.kind).toBe(kind);
});

it('discovery has the hash of the storage version', async () => {
  const { resources } = (await api.request('GET', '/api/v1')).json;
  expect(resources.find(({ name }) => name === 'pods').storageVersionHash).toBe('xPOwRZ+Yhw8=');
});

it('a binding clears the nominated node', async () => {
  await create(`${core}/pods`, 'nominated', { spec: { containers } });
  const nominated = await patch(`${core}/pods/nominated/status`, { status: { nominatedNodeName: 'n1' } });
  await create(`${core}/pods/nominated/binding`, 'nominated', { target: { name: 'n2' } });
  const bound = await api.request('GET', `${core}/pods/nominated`);
  expect([nominated, bound].map(({ json }) => json.status.nominatedNodeName)).toEqual(['n1', undefined]);
});

it('a consistent list has the write of another server, and is read from the cache', async () => {
  await using other = await startTestServer({ storage: api.storage });
  await other.request('POST', `${core}/secrets`, { body: { metadata: { name: 'fresh' } } });
  using reads = vi.spyOn(api.storage, 'list');
  const { items } = (await api.request('GET', `${core}/secrets`)).json;
  expect(items.map(({ metadata }) => metadata.name)).toEqual(['fresh']);
  expect(reads.mock.calls.filter(([prefix]) => prefix.includes('secrets'))).toEqual([]);
});

it.each(['application/json', 'application/vnd.kubernetes.protobuf'])(
  'a large list is sent in chunks as %s',
  async (accept) => {
    for (const name of ['a', 'b', 'c']) {
      await create(`${core}/configmaps`, name, { data: { text: name.repeat(70_000) } });
    }
    expect((await api.handle('GET', `${core}/configmaps`, { headers: { accept } })).kind).toBe('chunks');
  },
);

it('a generated name that is taken is replaced by another', async () => {
  const { random } = api.server.registry;
  const generate = () => api.request('POST', `${core}/endpoints`, { body: { metadata: { generateName: 'e-' } } });
  using draws = vi.spyOn(random, 'integer').mockReturnValue(0);
  const first = await generate();
  const drawsForOneName = draws.mock.calls.length;
  draws.mockClear();
  draws.mockImplementation(() => (draws.mock.calls.length <= drawsForOneName ? 0 : 1));
  const second = await generate();
  expect([first, second].map(({ json }) => json.metadata.name)).toEqual(['e-bbbbb', 'e-ccccc']);
});

it('each token has an ID of its own', async () => {
  const ids = [await tokenOf(), await tokenOf()].map((token) => decodeJwt(token).jti);
  expect(ids[0]).toMatch(/^[\da-f-]{36}$/);
  expect(ids[1]).not.toBe(ids[0]);
});

it('a token that is bound to a node ends with that node', async () => {
  await create('/api/v1/nodes', 'leaving');
  const token = await tokenOf({ boundObjectRef: { apiVersion: 'v1', kind: 'Node', name: 'leaving' } });
  await api.request('DELETE', '/api/v1/nodes/leaving');
  const { json } = await api.request('POST', '/apis/authentication.k8s.io/v1/tokenreviews', {
    body: { spec: { token } },
  });
  expect(json.status.error).toContain('service account token has been invalidated');
});

it.each([
  [
    'a hook may sleep for 0 seconds',
    { containers: [{ ...containers[0], lifecycle: { preStop: { sleep: { seconds: 0 } } } }] },
    201,
  ],
  ['seLinuxChangePolicy may be Recursive', { securityContext: { seLinuxChangePolicy: 'Recursive' } }, 201],
  ['or MountOption', { securityContext: { seLinuxChangePolicy: 'MountOption' } }, 201],
])('%s', async (_, spec, status) => {
  const created = await create(`${core}/pods?dryRun=All`, 'pod', { spec: { containers, ...spec } });
  expect(created.status).toBe(status);
});

async function boundClaim(name: string, storage: string): Promise<string> {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, volumeName: name };
  await create(`${core}/persistentvolumeclaims`, name, { spec });
  const path = `${core}/persistentvolumeclaims/${name}`;
  await patch(`${path}/status`, { status: { phase: 'Bound', capacity: { storage: '1Gi' } } });
  return path;
}

it('a claim may ask for less again after an expansion that has not happened', async () => {
  const path = await boundClaim('expanding', '9Gi');
  expect((await patch(path, { spec: { resources: { requests: { storage: '2Gi' } } } })).status).toBe(200);
});

it('a bound claim may change its VolumeAttributesClass', async () => {
  const path = await boundClaim('tuned', '1Gi');
  const { json } = await patch(path, { spec: { volumeAttributesClassName: 'gold' } });
  expect(json.spec.volumeAttributesClassName).toBe('gold');
});

it('an init container is resized only on a node that declares the feature', async () => {
  const init = (cpu) => [{ name: 'init', image: 'i', resources: { requests: { cpu } } }];
  await create('/api/v1/nodes', 'older', { status: { allocatable: { cpu: '4' } } });
  await create(`${core}/pods`, 'resized', { spec: { nodeName: 'older', containers, initContainers: init('1') } });
  const resize = async () => {
    const body = { spec: { initContainers: init('2') } };
    const contentType = 'application/strategic-merge-patch+json';
    return (await api.request('PATCH', `${core}/pods/resized/resize`, { body, contentType })).json;
  };
  const feature = 'InPlacePodVerticalScalingInitContainers';
  expect((await resize()).message).toBe(
    `pods "resized" is forbidden: pod update requires features ${feature} which are not available on node "older"`,
  );
  await patch('/api/v1/nodes/older/status', { status: { declaredFeatures: [feature] } });
  expect((await resize()).spec.initContainers[0].resources.requests.cpu).toBe('2');
});

it('a table marks each default IngressClass, and the one StorageClass that claims get', async () => {
  const names = async (path) => {
    const headers = { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' };
    return (await api.request('GET', path, { headers })).json.rows.map(({ cells }) => cells[0]);
  };
  const marked = (kind, name) => ({ name, annotations: { [`${kind}.kubernetes.io/is-default-class`]: 'true' } });
  const [storage, ingress] = ['/apis/storage.k8s.io/v1/storageclasses', '/apis/networking.k8s.io/v1/ingressclasses'];
  // The second is the newer one, and also the first by name.
  for (const name of ['b', 'a']) {
    await create(storage, name, { metadata: marked('storageclass', name), provisioner: 'example.com/p' });
    await create(ingress, name, { metadata: marked('ingressclass', name), spec: { controller: 'example.com/c' } });
  }
  expect(await names(storage)).toEqual(['a (default)', 'b']);
  expect(await names(`${storage}/a`)).toEqual(['a']);
  expect(await names(ingress)).toEqual(['a (default)', 'b (default)']);
});
