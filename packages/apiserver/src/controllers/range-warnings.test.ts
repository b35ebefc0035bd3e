import { expect, test } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';
import { warnOfServicesOutOfRange } from './range-warnings.ts';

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
  await warnOfServicesOutOfRange(api.server);
  await warnOfServicesOutOfRange(api.server);
  const { items } = (await api.request('GET', '/api/v1/events')).json;
  expect(items.map(({ involvedObject, reason }) => `${involvedObject.name} ${reason}`).sort()).toEqual([
    'kubernetes KubernetesDefaultServiceCIDRInconsistent',
    'old ClusterIPOutOfRange',
    'old PortOutOfRange',
  ]);
});
