// The rights that a request needs besides the verb, resource and namespace of its own path.

import { silentLogger, systemClock } from '@wherry/daemon';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runCrdController } from '../controllers/crd-controller.ts';
import { encodeContinue } from '../registry/continue-token.ts';
import { podRequestSpec } from '../testing/pod-request.ts';
import { allApis, startTestServer } from '../testing/test-server.ts';

const RBAC = 'rbac.authorization.k8s.io';
const core = '/api/v1/namespaces/default';
const rbac = `/apis/${RBAC}/v1`;
const user = { name: 'ann', groups: [] };
const rule = (verbs, group, resources, resourceNames = []) => ({ verbs, apiGroups: [group], resources, resourceNames });
const spec = { containers: [{ name: 'c', image: 'i' }] };

async function create(api, path, body) {
  const { status, text } = await api.request('POST', path, { body });
  expect(status, text).toBe(201);
}

/** A server on which `user` holds the rules, by default only in the namespace `default`. */
async function serverWith(rules, { bindings = 'namespaces/default/rolebindings', ...options } = {}) {
  const api = await startTestServer({ ...allApis, ...options });
  const metadata = { name: 'ann' };
  const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name: 'ann' };
  await create(api, `${rbac}/clusterroles`, { metadata, rules });
  await create(api, `${rbac}/${bindings}`, { metadata, roleRef, subjects: [{ kind: 'User', name: 'ann' }] });
  await create(api, `${core}/serviceaccounts`, { metadata: { name: 'default' } });
  return api;
}
const everywhere = { bindings: 'clusterrolebindings' };

it('a RoleBinding reaches no resource of the cluster through a path in its namespace', async () => {
  await using api = await serverWith([rule(['*'], '*', ['*'])]);
  await create(api, '/api/v1/nodes', { metadata: { name: 'n' } });
  await create(api, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'zones.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Cluster',
      names: { plural: 'zones', kind: 'Zone' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  });
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
  await expect.poll(() => api.server.kinds.ofKind('example.com/v1', 'Zone')).toBeDefined();
  const served = [];
  for (const { resource } of api.server.kinds.all()) {
    if (resource.namespaced) {
      continue;
    }
    const prefix = resource.group === '' ? '/api/v1' : `/apis/${resource.group}/${resource.version}`;
    const collection = `${prefix}/namespaces/default/${resource.resource}`;
    const paths = [
      collection,
      `${collection}/n`,
      ...resource.subresources.map(({ name }) => `${collection}/n/${name}`),
    ];
    for (const path of paths) {
      for (const method of ['GET', 'POST', 'PUT', 'DELETE']) {
        const { text } = await api.request(method, `${path}?dryRun=All`, { user, body: { metadata: { name: 'n' } } });
        if (!/could not find the requested resource|404 page not found/.test(text)) {
          served.push(`${method} ${path}`);
        }
      }
    }
  }
  expect(served).toEqual([]);
  expect((await api.request('GET', core, { user })).status).toBe(200);
});

it('a continue token that names another namespace reads none of its objects', async () => {
  await using api = await serverWith([rule(['list'], '', ['secrets'])]);
  await create(api, '/api/v1/namespaces', { metadata: { name: 'a' } });
  await create(api, '/api/v1/namespaces/a/secrets', { metadata: { name: 'other' } });
  await create(api, '/api/v1/namespaces/kube-system/secrets', { metadata: { name: 'other' } });
  const own = await api.request('POST', `${core}/secrets`, { body: { metadata: { name: 'own' } } });
  const past = Number(own.json.metadata.resourceVersion);
  // After this write, the cache no longer has that revision, and the list is read from the store.
  await create(api, `${core}/secrets`, { metadata: { name: 'later' } });
  const namesFrom = async (revision, start) => {
    const token = encodeContinue({ revision, start });
    const { json } = await api.request('GET', `${core}/secrets?continue=${token}`, { user });
    return json.items.map(({ metadata }) => metadata.name);
  };
  expect(await namesFrom(-1, 'a/a')).toEqual(['later', 'own']);
  expect(await namesFrom(past, 'a/a')).toEqual(['own']);
  expect(await namesFrom(past, 'kube-system/a')).toEqual([]);
});

describe('a WebSocket to a pod', () => {
  const gate = new Map([['AuthorizePodWebsocketUpgradeCreatePermission', false]]);
  // The pod has no node, so a request that is allowed ends with 400.
  it.each([
    [['get'], undefined, 403],
    [['get', 'create'], undefined, 400],
    [['get'], gate, 400],
  ])('with the verbs %j and the gates %o gets %i', async (verbs, gates, status) => {
    await using api = await serverWith([rule(verbs, '', ['*'])], { gates });
    await create(api, `${core}/pods`, { metadata: { name: 'web' }, spec });
    const headers = { connection: 'Upgrade', upgrade: 'websocket' };
    for (const stream of ['exec?command=id&stdout=true', 'attach?stdout=true', 'portforward?ports=80']) {
      expect((await api.request('GET', `${core}/pods/web/${stream}`, { user, headers })).status, stream).toBe(status);
    }
    expect((await api.request('GET', `${core}/pods/web/log`, { user })).status).toBe(200);
  });
});

describe('a PUT of a missing object', () => {
  const template = { metadata: { labels: { a: 'b' } }, spec };
  const leases = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
  it.each([
    [`${core}/services`, { spec: { clusterIP: 'None' } }, 403, 201],
    [`${rbac}/namespaces/default/roles`, {}, 403, 201],
    [leases, {}, 403, 201],
    [leases, { metadata: { name: 'a', resourceVersion: '1' } }, 403, 201],
    [leases, { metadata: { name: 'a', uid: '1' } }, 409, 409],
    ['/apis/node.k8s.io/v1/runtimeclasses', { handler: 'a' }, 403, 201],
    [`${core}/replicationcontrollers`, { spec: { template } }, 404, 404],
    [`${core}/podtemplates`, { template }, 404, 404],
  ])('%s %j gets %i without the verb create, and %i with it', async (path, fields, without, withCreate) => {
    await using api = await serverWith([rule(['update'], '*', ['*'])], everywhere);
    const body = { metadata: { name: 'a' }, ...fields };
    expect((await api.request('PUT', `${path}/a`, { user, body })).status).toBe(without);
    expect((await api.request('PUT', `${path}/a`, { body })).status).toBe(withCreate);
  });
});

describe.each([
  ['v1/validating', { validations: [{ expression: 'true' }] }, { validationActions: ['Warn'] }],
  [
    'v1beta1/mutating',
    {
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
      reinvocationPolicy: 'Never',
    },
    {},
  ],
])('parameters of %s policies', (type, policyFields, bindingFields) => {
  const base = `/apis/admissionregistration.k8s.io/${type}admissionpolic`;
  const rules = [
    rule(['create'], 'admissionregistration.k8s.io', ['*']),
    rule(['get'], '', ['configmaps']),
    rule(['get'], '', ['secrets'], ['own']),
  ];
  const resourceRules = [{ apiGroups: ['x'], apiVersions: ['v1'], resources: ['x'], operations: ['CREATE'] }];
  const policy = (kind) => ({
    metadata: { name: 'p' },
    spec: { paramKind: { apiVersion: 'v1', kind }, matchConstraints: { resourceRules }, ...policyFields },
  });

  it.each([
    ['ConfigMap', 201, ''],
    ['Secret', 422, 'must have "get" permission on all objects of the referenced paramKind'],
    ['Unknown', 422, 'must have "get" permission on all objects of the referenced paramKind'],
  ])('the paramKind %s gets %i', async (kind, status, message) => {
    await using api = await serverWith(rules, everywhere);
    const answer = await api.request('POST', `${base}ies`, { user, body: policy(kind) });
    expect([answer.status, answer.json.message ?? '']).toEqual([status, expect.stringContaining(message)]);
  });

  it.each([
    ['p', { name: 'own' }, 201, ''],
    ['p', { name: 'other' }, 422, 'permission on the object referenced by paramRef'],
    ['p', { selector: {} }, 422, 'permission on the object referenced by paramRef'],
    ['later', { name: 'own' }, 422, 'unable to get policy later'],
  ])('a binding of policy %s to %j gets %i', async (policyName, reference, status, message) => {
    await using api = await serverWith(rules, everywhere);
    await create(api, `${base}ies`, policy('Secret'));
    const paramRef = { ...reference, parameterNotFoundAction: 'Allow' };
    const body = { metadata: { name: 'b' }, spec: { policyName, paramRef, ...bindingFields } };
    const answer = await api.request('POST', `${base}ybindings`, { user, body });
    expect([answer.status, answer.json.message ?? '']).toEqual([status, expect.stringContaining(message)]);
  });
});

describe('an owner reference', () => {
  const owner = { apiVersion: 'v1', kind: 'Secret', name: 'owner', uid: '1' };
  const blocking = { ...owner, blockOwnerDeletion: true };
  const mayDelete = rule(['delete'], '', ['configmaps']);
  const mayFinalize = rule(['update'], '', ['secrets/finalizers'], ['owner']);
  const enforced = ['OwnerReferencesPermissionEnforcement'];
  it.each([
    ['needs no right by default', [], [], blocking, 200],
    ['needs the right to delete the object', enforced, [], owner, 403],
    ['may be set with that right', enforced, [mayDelete], owner, 200],
    ["that blocks needs the owner's finalizers", enforced, [mayDelete], blocking, 403],
    ['that blocks may be set with them', enforced, [mayDelete, mayFinalize], blocking, 200],
  ])('%s', async (_name, enable, more, reference, status) => {
    await using api = await serverWith([rule(['update'], '', ['configmaps']), ...more], { admission: { enable } });
    await create(api, `${core}/configmaps`, { metadata: { name: 'a' } });
    const body = { metadata: { name: 'a', ownerReferences: [reference] } };
    expect((await api.request('PUT', `${core}/configmaps/a`, { user, body })).status).toBe(status);
  });
});

describe('a PodCertificateRequest', () => {
  const path = '/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests';
  const body = { metadata: { name: 'a' }, spec: podRequestSpec };
  const mayWrite = rule(['create', 'patch'], 'certificates.k8s.io', ['*']);

  it.each([
    ['example.com/*', 200],
    ['example.com/b', 422],
  ])('is answered by a signer for %s with %i', async (signer, status) => {
    const maySign = rule(['sign'], 'certificates.k8s.io', ['signers'], [signer]);
    await using api = await serverWith([mayWrite, maySign], everywhere);
    await create(api, path, body);
    const conditions = [{ type: 'Denied', status: 'True', reason: 'No', lastTransitionTime: '2020-01-02T00:00:00Z' }];
    const patch = { user, body: { status: { conditions } }, contentType: 'application/merge-patch+json' };
    expect((await api.request('PATCH', `${path}/a/status`, patch)).status).toBe(status);
  });

  it.each([
    [{}, 201],
    [{ nodeName: 'other' }, 403],
    [{ serviceAccountName: 'other' }, 403],
    [{ signerName: 'example.com/other' }, 403],
    [{ podUID: 'other' }, 500],
  ])('of a node for its pod, with %j, gets %i', async (change, status) => {
    await using api = await startTestServer(allApis);
    const uidOf = async (collection: string, object: object) =>
      (await api.request('POST', collection, { body: object })).json.metadata.uid;
    const podCertificate = { signerName: podRequestSpec.signerName, keyType: 'ED25519', keyPath: 'key' };
    const volumes = [{ name: 'v', projected: { sources: [{ podCertificate }] } }];
    const podSpec = { nodeName: 'n', serviceAccountName: 's', containers: [{ name: 'c', image: 'i' }], volumes };
    const spec = {
      ...podRequestSpec,
      nodeUID: await uidOf('/api/v1/nodes', { metadata: { name: 'n' } }),
      serviceAccountName: 's',
      serviceAccountUID: await uidOf('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 's' } }),
      podUID: await uidOf('/api/v1/namespaces/default/pods', { metadata: { name: 'p' }, spec: podSpec }),
      ...change,
    };
    await api.server.registry.objects.fresh();
    const node = { name: 'system:node:n', groups: ['system:nodes'] };
    expect((await api.request('POST', path, { user: node, body: { ...body, spec } })).status).toBe(status);
  });
});
