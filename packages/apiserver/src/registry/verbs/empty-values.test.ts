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
