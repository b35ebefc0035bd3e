import { afterAll, beforeAll, expect, test } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

/** Both have one store. The first allows privileges, as the other did before its flag was changed. */
let allowing: TestServer;
let denying: TestServer;

beforeAll(async () => {
  const disable = ['ServiceAccount'];
  allowing = await startTestServer({ admission: { disable } });
  denying = await startTestServer({ storage: allowing.storage, admission: { disable, deniesPrivileged: true } });
});
afterAll(async () => {
  await denying?.[Symbol.asyncDispose]();
  await allowing?.[Symbol.asyncDispose]();
});

const core = '/api/v1/namespaces/default';
const specOf = (ofContainer: object, securityContext = {}) => ({
  hostNetwork: true,
  securityContext,
  containers: [{ name: 'c', image: 'web:1', securityContext: ofContainer }],
});
const privileged = specOf({ privileged: true });
const hostProcess = { windowsOptions: { hostProcess: true } };
const NO_HOST_PROCESS = 'spec: Forbidden: hostProcess containers are disallowed by cluster policy';

test.each([
  [
    'pods',
    'spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy',
    { spec: privileged },
  ],
  ['pods', NO_HOST_PROCESS, { spec: specOf(hostProcess) }],
  ['pods', NO_HOST_PROCESS, { spec: specOf({}, hostProcess) }],
  ['podtemplates', `template.${NO_HOST_PROCESS}`, { template: { spec: specOf(hostProcess) } }],
])('%s are refused with %s', async (resource, message, fields) => {
  const body = { metadata: { name: 'refused' }, ...fields };
  const { json } = await denying.request('POST', `${core}/${resource}`, { body });
  expect(json).toMatchObject({ code: 422, message: expect.stringContaining(message) });
});

test('a pod that declines the privileges is created', async () => {
  const spec = specOf({ privileged: false, windowsOptions: { hostProcess: false } });
  const body = { metadata: { name: 'plain' }, spec };
  expect((await denying.request('POST', `${core}/pods`, { body })).status).toBe(201);
});

test.each([
  ['deployments', { '': 422, '/scale': 422, '/status': 200 }],
  ['statefulsets', { '': 200, '/scale': 200, '/status': 200 }],
])('patches of %s that are privileged already get %j', async (resource, expected) => {
  const path = `/apis/apps/v1/namespaces/default/${resource}`;
  const labels = { app: 'web' };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: privileged } };
  expect((await allowing.request('POST', path, { body: { metadata: { name: 'old' }, spec } })).status).toBe(201);
  const patch = { body: { spec: { replicas: 2 } }, contentType: 'application/merge-patch+json' };
  for (const [subresource, status] of Object.entries(expected)) {
    expect((await denying.request('PATCH', `${path}/old${subresource}`, patch)).status, subresource).toBe(status);
  }
});
