import { expect, it } from 'vitest';
import { startTestServer } from '../../testing/test-server.ts';

const metadata = { name: 'one' };
const patchOf = (type: string, body: object) => ({ body, headers: { 'content-type': `application/${type}` } });

it('each update that sends an empty list gives a NetworkPolicy a new generation, and no other does', async () => {
  await using api = await startTestServer();
  const path = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/one?fieldManager=chart';
  const type = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' };
  const apply = (ingress: unknown) => patchOf('apply-patch+yaml', { ...type, metadata, spec: { ingress } });
  const label = (kind: string) => patchOf(`${kind}-patch+json`, { metadata: { labels: { kind } } });
  const generations = [];
  for (const patch of [apply([]), apply([]), label('strategic-merge'), label('merge'), apply([]), apply(null)]) {
    generations.push((await api.request('PATCH', path, patch)).json.metadata.generation);
  }
  expect(generations).toEqual([1, 2, 2, 2, 3, 3]);
});

it.each([
  [[], 422],
  [null, 201],
])('an autoscaler with the policies %j gets %i', async (policies, status) => {
  await using api = await startTestServer();
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const body = { metadata, spec: { scaleTargetRef, maxReplicas: 2, behavior: { scaleUp: { policies } } } };
  const path = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers';
  expect((await api.request('POST', path, { body })).status).toBe(status);
});

it.each([
  [[], { 'f:rules': {} }],
  [null, undefined],
])('who creates a role with the rules %j owns %j, and an applied null is no conflict', async (rules, owned) => {
  await using api = await startTestServer();
  const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const body = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata, rules };
  expect((await api.request('POST', path, { body })).json.metadata.managedFields?.[0].fieldsV1).toEqual(owned);
  const patch = patchOf('apply-patch+yaml', { ...body, rules: null });
  expect((await api.request('PATCH', `${path}/one?fieldManager=chart`, patch)).status).toBe(200);
});

it('the second apply of a port whose protocol is null repeats the port', async () => {
  await using api = await startTestServer();
  const path = '/api/v1/namespaces/default/services/one?fieldManager=chart';
  const spec = { ports: [{ port: 80, protocol: null }] };
  const patch = patchOf('apply-patch+yaml', { apiVersion: 'v1', kind: 'Service', metadata, spec });
  expect((await api.request('PATCH', path, patch)).status).toBe(201);
  expect((await api.request('PATCH', path, patch)).json.message).toContain('spec.ports[1]: Duplicate value');
});

const ownersOf = ({ metadata }) => metadata.managedFields?.map(({ manager }) => manager).sort();

it.each([
  ['networking.k8s.io/v1', 'networkpolicies', (podSelector) => ({ ingress: [{ from: [{ podSelector }] }] })],
  ['policy/v1', 'poddisruptionbudgets', (selector) => ({ selector })],
])('a blank label in a replaced selector of %s %s becomes the empty string', async (version, resource, specOf) => {
  await using api = await startTestServer();
  const path = `/apis/${version}/namespaces/default/${resource}`;
  const withLabel = (app) => specOf({ matchLabels: { app } });
  await api.request('POST', path, { body: { metadata, spec: withLabel('web') } });
  const patch = patchOf('strategic-merge-patch+json', { spec: withLabel(null) });
  expect((await api.request('PATCH', `${path}/one`, patch)).json.spec).toMatchObject(withLabel(''));
});

it.each([
  [[{ name: null }], 422],
  [[{ name: null }, { name: null }], 500],
  [[{}], 500],
  [[null], 500],
])('a strategic merge patch with the containers %j gets %i', async (containers, status) => {
  await using api = await startTestServer();
  const path = '/api/v1/namespaces/default/podtemplates';
  const template = { spec: { containers: [{ name: 'a', image: 'a' }] } };
  await api.request('POST', path, { body: { metadata, template } });
  const patch = patchOf('strategic-merge-patch+json', { template: { spec: { containers } } });
  expect((await api.request('PATCH', `${path}/one`, patch)).status).toBe(status);
});

it('an update takes an atomic list in which it sends an empty field, and a later apply takes nothing', async () => {
  await using api = await startTestServer();
  const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const type = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole' };
  const rule = { apiGroups: [''], resources: ['pods'], verbs: ['get'] };
  await api.request('POST', `${path}?fieldManager=first`, { body: { metadata, rules: [rule] } });
  const body = { metadata, rules: [{ ...rule, resourceNames: [] }] };
  expect(ownersOf((await api.request('PUT', `${path}/one?fieldManager=second`, { body })).json)).toEqual(['second']);
  const patch = patchOf('apply-patch+yaml', { ...type, metadata, rules: [rule] });
  const applied = await api.request('PATCH', `${path}/one?fieldManager=third`, patch);
  expect(ownersOf(applied.json)).toEqual(['second', 'third']);
});

it('an update takes an empty value of a Secret that it sends as null, and a later apply does not', async () => {
  await using api = await startTestServer();
  const path = '/api/v1/namespaces/default/secrets/one';
  const apply = (manager, data) => {
    const patch = patchOf('apply-patch+yaml', { apiVersion: 'v1', kind: 'Secret', metadata, data });
    return api.request('PATCH', `${path}?fieldManager=${manager}`, patch);
  };
  await apply('first', { a: '' });
  const updated = await api.request('PUT', `${path}?fieldManager=second`, { body: { metadata, data: { a: null } } });
  expect(ownersOf(updated.json)).toEqual(['second']);
  expect(ownersOf((await apply('third', { b: '' })).json)).toEqual(['second', 'third']);
});

it('a ServiceAccount with a secret without a name keeps its managers, and cannot be applied', async () => {
  await using api = await startTestServer();
  const path = '/api/v1/namespaces/default/serviceaccounts';
  await api.request('POST', path, { body: { metadata, secrets: [{ name: 'a' }] } });
  const updated = await api.request('PUT', `${path}/one`, { body: { metadata, secrets: [{ name: '' }] } });
  expect(ownersOf(updated.json)).toEqual(['unknown']);
  const patch = patchOf('apply-patch+yaml', { apiVersion: 'v1', kind: 'ServiceAccount', metadata });
  expect((await api.request('PATCH', `${path}/one?fieldManager=chart`, patch)).json).toMatchObject({
    code: 500,
    message: expect.stringContaining('failed to create typed live object'),
  });
});

it('an applied quantity that is empty gets 500', async () => {
  await using api = await startTestServer();
  const body = { apiVersion: 'v1', kind: 'ResourceQuota', metadata, spec: { hard: { pods: '' } } };
  const path = '/api/v1/namespaces/default/resourcequotas/one?fieldManager=chart';
  expect((await api.request('PATCH', path, patchOf('apply-patch+yaml', body))).json).toMatchObject({
    code: 500,
    message: expect.stringContaining('to proper version: unable to convert unstructured object to /v1, Kind=Resource'),
  });
});

it('a JSON patch can remove a time that upstream has as null', async () => {
  await using api = await startTestServer();
  const path = '/api/v1/namespaces/default/events';
  await api.request('POST', path, { body: { metadata, involvedObject: { namespace: 'default' } } });
  const patch = patchOf('json-patch+json', [{ op: 'remove', path: '/firstTimestamp' }]);
  expect((await api.request('PATCH', `${path}/one`, patch)).status).toBe(200);
});

it('an applied empty list conflicts with the manager that has emptied it', async () => {
  await using api = await startTestServer();
  const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const body = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata, rules: [] };
  await api.request('POST', path, { body });
  const applied = await api.request('PATCH', `${path}/one?fieldManager=chart`, patchOf('apply-patch+yaml', body));
  expect(applied.status).toBe(409);
});

it.each([
  ['a merge patch with', true, () => patchOf('merge-patch+json', { rules: [] })],
  ['a strategic patch with', true, () => patchOf('strategic-merge-patch+json', { rules: [] })],
  ['a JSON patch with', true, () => patchOf('json-patch+json', [{ op: 'add', path: '/rules', value: [] }])],
  ['an update from a file with', true, () => ({ body: { metadata, rules: [] } })],
  ['a merge patch without', false, () => patchOf('merge-patch+json', { metadata })],
  ['a JSON patch without', false, () => patchOf('json-patch+json', [])],
  ['an update that sends back', false, (answer) => ({ body: answer })],
])('%s the empty list of a role becomes its manager: %s', async (title, becomesManager, requestOf) => {
  await using api = await startTestServer();
  const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const created = await api.request('POST', `${path}?fieldManager=first`, { body: { metadata, rules: [] } });
  const method = title.includes('patch') ? 'PATCH' : 'PUT';
  const { json } = await api.request(method, `${path}/one?fieldManager=second`, requestOf(created.json));
  expect(ownersOf(json)).toEqual([becomesManager ? 'second' : 'first']);
});

it('bytes may be a list of numbers', async () => {
  await using api = await startTestServer();
  const body = { metadata, data: { empty: [], text: [104, 105] } };
  const { json } = await api.request('POST', '/api/v1/namespaces/default/secrets', { body });
  expect(json.data).toEqual({ empty: '', text: 'aGk=' });
});

it('an ExternalName Service with an empty internalTrafficPolicy is refused', async () => {
  await using api = await startTestServer();
  const spec = { type: 'ExternalName', externalName: 'example.com', internalTrafficPolicy: '' };
  const { json } = await api.request('POST', '/api/v1/namespaces/default/services', { body: { metadata, spec } });
  expect(json.message).toContain('spec.internalTrafficPolicy: Unsupported value: ""');
});
