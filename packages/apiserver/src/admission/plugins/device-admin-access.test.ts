import { expect, test } from 'vitest';
import { startTestServer } from '../../testing/test-server.ts';

const devices = { requests: [{ name: 'r', exactly: { deviceClassName: 'c', adminAccess: true } }] };
const needed =
  'admin access to devices requires the `resource.kubernetes.io/admin-access: true` label on the containing namespace';

test('admin access to devices requires a namespace that is labelled for it', async () => {
  await using api = await startTestServer();
  const marked = { name: 'marked', labels: { 'resource.kubernetes.io/admin-access': 'true' } };
  for (const metadata of [{ name: 'plain' }, marked]) {
    await api.request('POST', '/api/v1/namespaces', { body: { metadata } });
  }
  const create = (namespace: string, resource: string, spec: object) =>
    api.request('POST', `/apis/resource.k8s.io/v1/namespaces/${namespace}/${resource}`, {
      body: { metadata: { name: 'x' }, spec },
    });
  for (const [resource, spec] of [
    ['resourceclaims', { devices }],
    ['resourceclaimtemplates', { spec: { devices } }],
  ] as const) {
    const refused = await create('plain', resource, spec);
    expect([refused.status, refused.text]).toEqual([422, expect.stringContaining(needed)]);
    expect(refused.text).toContain('"field":"spec.devices.requests[0].adminAccess"');
    expect((await create('marked', resource, spec)).status).toBe(201);
  }
  const allocation = {
    devices: { results: [{ request: 'r', driver: 'd.io', pool: 'p', device: 'd', adminAccess: true }] },
  };
  await create('plain', 'resourceclaims', {
    devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'c' } }] },
  });
  const path = '/apis/resource.k8s.io/v1/namespaces/plain/resourceclaims/x/status';
  const headers = { 'content-type': 'application/merge-patch+json' };
  const granted = await api.request('PATCH', path, { headers, body: { status: { allocation } } });
  expect(granted.text).toContain('"field":"status.allocation.devices.results[0].adminAccess"');
});
