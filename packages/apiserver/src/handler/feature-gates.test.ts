import { expect, it } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

const serverWith = (gates: object) =>
  startTestServer({ runtimeConfig: ['api/all=true'], gates: new Map(Object.entries(gates)) });

it.each([
  [{}, 'gzip'],
  [{ APIResponseCompression: false }, undefined],
])('with %j, a large object has the encoding %s', async (gates, encoding) => {
  await using api = await serverWith(gates);
  const path = '/api/v1/namespaces/default/configmaps';
  await api.request('POST', path, { body: { metadata: { name: 'large' }, data: { a: 'x'.repeat(200_000) } } });
  const { status, headers } = await api.handle('GET', `${path}/large`, { headers: { 'accept-encoding': 'gzip' } });
  expect([status, headers['content-encoding']]).toEqual([200, encoding]);
});

it('with WatchList off, a watch may not ask for initial events', async () => {
  await using api = await serverWith({ WatchList: false });
  const query = 'watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan';
  expect((await api.request('GET', `/api/v1/pods?${query}`)).json.message).toBe(
    'ListOptions.meta.k8s.io "" is invalid: sendInitialEvents: Forbidden: sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled',
  );
  const watch = await api.watch('/api/v1/namespaces?watch=true');
  expect((await watch.next())?.type).toBe('ADDED');
  watch.close();
});

const sets = '/apis/apps/v1/namespaces/default/statefulsets';

function statefulSet(name: string, rollingUpdate: object) {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } };
  return {
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template, updateStrategy: { rollingUpdate } },
  };
}

it.each([
  [{ MaxUnavailableStatefulSet: false }, undefined, undefined],
  [{}, 1, 2],
])('with %j, the maxUnavailable of a StatefulSet defaults to %s, and 2 becomes %s', async (gates, unset, set) => {
  await using api = await serverWith(gates);
  const first = await api.request('POST', sets, { body: statefulSet('unset', {}) });
  const second = await api.request('POST', sets, { body: statefulSet('set', { maxUnavailable: 2 }) });
  const changed = await api.request('PUT', `${sets}/unset`, { body: statefulSet('unset', { maxUnavailable: 2 }) });
  expect([first, second, changed].map(({ json }) => json.spec.updateStrategy.rollingUpdate)).toEqual(
    [unset, set, set].map((maxUnavailable) => ({ partition: 0, maxUnavailable })),
  );
});

it('a StatefulSet that is stored with maxUnavailable keeps the field while its feature gate is off', async () => {
  await using on = await serverWith({});
  await on.request('POST', sets, { body: statefulSet('kept', { maxUnavailable: 3 }) });
  await using off = await startTestServer({
    storage: on.storage,
    gates: new Map([['MaxUnavailableStatefulSet', false]]),
  });
  const { json } = await off.request('PUT', `${sets}/kept`, { body: statefulSet('kept', { maxUnavailable: 2 }) });
  expect(json.spec.updateStrategy.rollingUpdate.maxUnavailable).toBe(2);
});

it.each([
  [{ ClusterTrustBundle: false }, 404],
  [{}, 200],
])('ClusterTrustBundles are served with %j: %i', async (gates, status) => {
  await using api = await serverWith(gates);
  expect((await api.request('GET', '/apis/certificates.k8s.io/v1/clustertrustbundles')).status).toBe(status);
});

it.each([
  [{ MutatingAdmissionPolicy: false }, undefined],
  [{}, { a: 'b' }],
])('with %j, a MutatingAdmissionPolicy sets %j', async (gates, data) => {
  await using api = await serverWith(gates);
  const create = (path: string, more: object) =>
    api.request('POST', path, { body: { metadata: { name: 'p' }, ...more } });
  const resourceRules = [{ operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
  const mutations = [
    { patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{data: {"a": "b"}}' } },
  ];
  const spec = { matchConstraints: { resourceRules }, reinvocationPolicy: 'Never', mutations };
  const prefix = '/apis/admissionregistration.k8s.io/v1beta1/mutatingadmission';
  await create(`${prefix}policies`, { spec });
  await create(`${prefix}policybindings`, { spec: { policyName: 'p' } });
  await api.server.registry.objects.fresh();
  const { status, json } = await create('/api/v1/namespaces/default/configmaps', {});
  expect([status, json.data]).toEqual([201, data]);
});

it.each([
  [{}, 'Wherry lacks the feature StorageVersionAPI'],
  [{ StorageVersionAPI: true }, undefined],
])('with %j, the creator of a StorageVersion is warned that %s', async (gates, warning) => {
  await using api = await serverWith(gates);
  const body = { metadata: { name: 'apps.deployments' }, spec: {} };
  const { status, headers } = await api.request('POST', '/apis/internal.apiserver.k8s.io/v1alpha1/storageversions', {
    body,
  });
  expect([status, /Wherry lacks[^"]*/.exec(String(headers['warning']))?.[0]]).toEqual([201, warning]);
});

it('by default only stable versions are served, and the objects of the others stay in the store', async () => {
  const rules = '/apis/resource.k8s.io/v1alpha3/devicetaintrules';
  await using asked = await serverWith({});
  const body = { metadata: { name: 'worn' }, spec: { taint: { key: 'worn', effect: 'NoSchedule' } } };
  const created = await asked.request('POST', rules, { body });
  await using byDefault = await startTestServer({ storage: asked.storage });
  expect((await byDefault.request('GET', rules)).status).toBe(404);
  for (const path of ['/apis', '/openapi/v3', '/apis/admissionregistration.k8s.io/v1']) {
    const { status, text } = await byDefault.request('GET', path);
    expect(status).toBe(200);
    expect(text).not.toMatch(/v1alpha|v1beta/);
  }
  await using askedAgain = await startTestServer({ storage: asked.storage, runtimeConfig: ['api/alpha=true'] });
  expect((await askedAgain.request('GET', `${rules}/worn`)).json).toEqual(created.json);
});
