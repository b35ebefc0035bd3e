// Rules of upstream's generic handlers that hold for every kind.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

const core = '/api/v1/namespaces/default';
const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
let api: TestServer;

beforeAll(async () => {
  api = await startTestServer();
  await api.request('POST', `${core}/configmaps`, { body: { metadata: { name: 'a' }, data: { k: 'v' } } });
});
afterAll(() => api[Symbol.asyncDispose]());

describe('a query', () => {
  it.each([
    ['configmaps/a?export=true', {}, 'the export parameter, deprecated since v1.14, is no longer supported'],
    [
      'configmaps?includeObject=All',
      { accept: table },
      `Unable to convert to Table as requested: includeObject: Invalid value: "All": must be 'Metadata', 'Object', 'None', or empty`,
    ],
    ['pods/a/exec?command=true&dryRun=All', {}, 'dryRun is not supported'],
    ['services/a/proxy/?dryRun=All', {}, 'dryRun is not supported'],
  ])('%s is a bad request', async (target, headers, message) => {
    const { status, json } = await api.request('GET', `${core}/${target}`, { headers });
    expect([status, json.message]).toEqual([400, message]);
  });

  it.each([
    ['/apis/rbac.authorization.k8s.io/v1/clusterroles', 200],
    ['/api/v1/nodes', 400],
  ])('selects %s by metadata.namespace with %i', async (path, code) => {
    expect((await api.request('GET', `${path}?fieldSelector=metadata.namespace!%3Dkube-system`)).status).toBe(code);
  });
});

describe('the items of a list of a built-in kind', () => {
  it.each(['configmaps', 'configmaps?pretty=true'])('have no kind and no apiVersion: %s', async (target) => {
    const { json } = await api.request('GET', `${core}/${target}`);
    expect([json.kind, Object.keys(json.items[0])]).toEqual(['ConfigMapList', ['metadata', 'data']]);
  });

  it('have none in YAML, or after a conversion', async () => {
    const yaml = await api.request('GET', `${core}/configmaps`, { headers: { accept: 'application/yaml' } });
    expect(yaml.text.match(/kind: \w+/g)).toEqual(['kind: ConfigMapList']);
    await api.request('POST', `${core}/events`, {
      body: { metadata: { name: 'e' }, involvedObject: { namespace: 'default' } },
    });
    const { json } = await api.request('GET', '/apis/events.k8s.io/v1/events');
    expect([json.items[0].metadata.name, json.items[0].kind]).toEqual(['e', undefined]);
  });
});

describe('metadata', () => {
  const owner = { kind: 'K', name: 'n', uid: 'u' };
  it.each([
    [{ generation: -1 }, 'metadata.generation: Invalid value: -1: must be greater than or equal to 0'],
    [{ ownerReferences: [{ ...owner, apiVersion: 'apps/' }] }, 'must be <group>/<version> or <version>'],
    [{ ownerReferences: [{ ...owner, apiVersion: 'a/b/v1' }] }, 'must be <group>/<version> or <version>'],
  ])('%j is invalid', async (metadata, message) => {
    const { json } = await api.request('POST', `${core}/configmaps`, {
      body: { metadata: { name: 'b', ...metadata } },
    });
    expect(json.message).toContain(message);
  });
});

describe('a strategic merge patch with a value of the wrong type', () => {
  it.each([
    [{ metadata: { annotations: 'word' } }, 'cannot restore map from string'],
    [{ metadata: { finalizers: 'word' } }, 'cannot restore slice from string'],
    [{ metadata: { ownerReferences: null, labels: { a: 1 } } }, 'cannot convert int64 to string'],
    [{ metadata: { labels: { a: true } } }, 'unrecognized type: string'],
    [{ metadata: { deletionGracePeriodSeconds: '1' } }, 'unrecognized type: int64'],
    [{ metadata: { deletionGracePeriodSeconds: 1.5 } }, 'cannot convert float64 to int64'],
    [{ immutable: 'yes' }, 'unrecognized type: bool'],
    [{ metadata: 1 }, 'cannot restore struct from: int64'],
  ])("%j is refused in the converter's words", async (body, reason) => {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    const { status, json } = await api.request('PATCH', `${core}/configmaps/a`, { body, headers });
    expect([status, json.message.slice(json.message.lastIndexOf('": ') + 3)]).toEqual([422, reason]);
  });
});

describe('validating admission', () => {
  it("sees a Service's cluster IP and node ports, which are free again after a denial", async () => {
    const admission = '/apis/admissionregistration.k8s.io/v1';
    const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['services'] };
    const expression = "object.spec.clusterIP != '' && object.spec.ports.all(p, p.nodePort > 0 && p.port != 81)";
    await api.request('POST', `${admission}/validatingadmissionpolicies`, {
      body: {
        metadata: { name: 'p' },
        spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression }] },
      },
    });
    await api.request('POST', `${admission}/validatingadmissionpolicybindings`, {
      body: { metadata: { name: 'p' }, spec: { policyName: 'p', validationActions: ['Deny'] } },
    });
    await api.request('GET', `${admission}/validatingadmissionpolicybindings`);
    const write = async (method, target, ...ports) => {
      const body = { metadata: { name: 's' }, spec: { type: 'NodePort', ports } };
      return (await api.request(method, `${core}/${target}`, { body })).status;
    };
    const http = { name: 'a', port: 80 };
    expect(await write('POST', 'services', { ...http, port: 81, nodePort: 30_001 })).toBe(422);
    expect(await write('POST', 'services', http)).toBe(201);
    expect(await write('PUT', 'services/s', http, { name: 'b', port: 81, nodePort: 30_001 })).toBe(422);
    expect(
      await write('PUT', 'services/s', http, { name: 'b', port: 82, nodePort: 30_001 }, { name: 'c', port: 83 }),
    ).toBe(200);
  });
});

it('takes /v1 for the core group, in an object and in its owners', async () => {
  const ownerReferences = [{ apiVersion: '/v1', kind: 'Secret', name: 'boss', uid: 'u-7' }];
  const body = { apiVersion: '/v1', kind: 'Secret', metadata: { name: 'slashed', ownerReferences } };
  const created = await api.request('POST', `${core}/secrets`, { body });
  const applied = await api.request('PATCH', `${core}/secrets/slashed?fieldManager=m`, {
    body,
    contentType: 'application/apply-patch+yaml',
  });
  for (const { json } of [created, applied]) {
    expect(json).toMatchObject({ ...body, apiVersion: 'v1' });
  }
});

it('has no path for a named Binding', async () => {
  expect((await api.request('GET', `${core}/bindings/one`)).status).toBe(404);
});
