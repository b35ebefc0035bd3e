import { expect, it } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

it.each([
  [[], 'gzip'],
  [['APIResponseCompression'], undefined],
])('with %j off, a large object has the encoding %s', async (gates, encoding) => {
  await using api = await startTestServer({ disabledGates: new Set(gates) });
  const path = '/api/v1/namespaces/default/configmaps';
  await api.request('POST', path, { body: { metadata: { name: 'large' }, data: { a: 'x'.repeat(200_000) } } });
  const { status, headers } = await api.handle('GET', `${path}/large`, { headers: { 'accept-encoding': 'gzip' } });
  expect([status, headers['content-encoding']]).toEqual([200, encoding]);
});

it('with WatchList off, a watch may not ask for initial events', async () => {
  await using api = await startTestServer({ disabledGates: new Set(['WatchList']) });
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
  [undefined, undefined, undefined],
  [['MaxUnavailableStatefulSet'], undefined, undefined],
  [[], 1, 2],
])('with %j off, the maxUnavailable of a StatefulSet defaults to %s, and 2 becomes %s', async (gates, unset, set) => {
  await using api = await startTestServer(gates === undefined ? {} : { disabledGates: new Set(gates) });
  const first = await api.request('POST', sets, { body: statefulSet('unset', {}) });
  const second = await api.request('POST', sets, { body: statefulSet('set', { maxUnavailable: 2 }) });
  const changed = await api.request('PUT', `${sets}/unset`, { body: statefulSet('unset', { maxUnavailable: 2 }) });
  expect([first, second, changed].map(({ json }) => json.spec.updateStrategy.rollingUpdate)).toEqual(
    [unset, set, set].map((maxUnavailable) => ({ partition: 0, maxUnavailable })),
  );
});
