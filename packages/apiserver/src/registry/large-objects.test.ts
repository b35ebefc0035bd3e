import { afterAll, beforeAll, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

const base = '/apis/apps/v1/namespaces/default/controllerrevisions';
const configMaps = '/api/v1/namespaces/default/configmaps';
const merge = 'application/merge-patch+json';
let api: TestServer;
beforeAll(async () => {
  api = await startTestServer();
});
afterAll(() => api[Symbol.asyncDispose]());

it.each([
  [1_700_000, /^etcdserver: request is too large$/],
  [2_500_000, /^rpc error: code = ResourceExhausted desc = trying to send message larger than max/],
])('refuses an object of %d bytes as upstream does', async (sizeBytes, message) => {
  const body = { metadata: { name: 'large' }, revision: 1, data: { a: 'x'.repeat(sizeBytes) } };
  expect((await api.request('POST', base, { body })).json).toEqual({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: expect.stringMatching(message),
    code: 500,
  });
  expect((await api.request('GET', `${base}/large`)).status).toBe(404);
});

/** Fits into the store once, but not again as the names of managed fields. */
const data = Object.fromEntries(Array.from({ length: 4_000 }, (_, index) => [`${'k'.repeat(200)}${index}`, '']));

it('stores an object without its managedFields where they do not fit', async () => {
  const created = await api.request('POST', configMaps, { body: { metadata: { name: 'created' }, data } });
  expect([created.status, created.json.metadata?.managedFields]).toEqual([201, undefined]);
  await api.request('POST', configMaps, { body: { metadata: { name: 'patched' }, data: { a: '' } } });
  const patched = await api.request('PATCH', `${configMaps}/patched`, { body: { data }, contentType: merge });
  expect([patched.status, patched.json.metadata?.managedFields]).toEqual([200, undefined]);
});

it.each(['missing', 'present'])('never drops the managedFields of an apply to a %s object', async (name) => {
  const apply = (given: object) =>
    api.request('PATCH', `${configMaps}/${name}?fieldManager=m`, {
      body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: given },
      contentType: 'application/apply-patch+yaml',
    });
  if (name === 'present') {
    await apply({ a: '' });
  }
  expect((await apply(data)).json.message).toBe('etcdserver: request is too large');
});
