import { expect, test } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { repairAndWarn } from './range-warnings.ts';

test('objects that contradict the ranges of the flags get one Event each', async () => {
  await using first = await startTestServer();
  const spec = {
    type: 'NodePort',
    clusterIP: '10.1.0.9',
    clusterIPs: ['10.1.0.9'],
    ports: [{ port: 1, nodePort: 20 }],
  };
  const service = { kind: 'Service', apiVersion: 'v1', metadata: { namespace: 'default', name: 'old' }, spec };
  await first.storage.create('/registry/services/specs/default/old', Buffer.from(JSON.stringify(service)));
  await using api = await startTestServer({ storage: first.storage, serviceRange: '10.200.0.0/16' });
  await repairAndWarn(api.server);
  await repairAndWarn(api.server);
  const { items } = (await api.request('GET', '/api/v1/events')).json;
  expect(items.map(({ involvedObject, reason }) => `${involvedObject.name} ${reason}`).sort()).toEqual([
    'kubernetes KubernetesDefaultServiceCIDRInconsistent',
    'old ClusterIPOutOfRange',
    'old PortOutOfRange',
  ]);
});

test('missing, double and leaked allocations get Events', async () => {
  await using api = await startTestServer();
  const put = (key, object) => api.storage.create(`/registry/${key}`, Buffer.from(JSON.stringify(object)));
  const spec = { type: 'NodePort', clusterIPs: ['10.96.0.9'], ports: [{ port: 1, nodePort: 30001 }] };
  for (const [name, year] of Object.entries({ first: 2001, second: 2002 })) {
    const metadata = { namespace: 'default', name, creationTimestamp: `${year}-01-01T00:00:00Z` };
    await put(`services/specs/default/${name}`, { kind: 'Service', apiVersion: 'v1', metadata, spec });
  }
  const labels = { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' };
  await put('ipaddresses/10.96.0.8', {
    kind: 'IPAddress',
    apiVersion: 'networking.k8s.io/v1',
    metadata: { name: '10.96.0.8', labels, creationTimestamp: '2001-01-01T00:00:00Z' },
    spec: { parentRef: { resource: 'services', namespace: 'default', name: 'gone' } },
  });
  await api.server.registry.objects.fresh();
  await repairAndWarn(api.server);
  const { items } = (await api.request('GET', '/api/v1/events')).json;
  expect(items.map(({ involvedObject, message }) => `${involvedObject.name}: ${message}`).sort()).toEqual([
    '10.96.0.8: IPAddress: 10.96.0.8 for Service default/gone appears to have leaked: cleaning up',
    'first: Cluster IP [IPv4]: 10.96.0.9 is not allocated; repairing',
    'first: Port 30001 is not allocated; repairing',
    'second: Cluster IP [IPv4]:10.96.0.9 was assigned to multiple services; please recreate service',
    'second: Port 30001 was assigned to multiple services; please recreate service',
  ]);
});
