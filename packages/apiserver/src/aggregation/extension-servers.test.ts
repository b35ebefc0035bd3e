import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { ExtensionServers } from './extension-servers.ts';

const service = { spec: { clusterIP: '10.96.0.7', ports: [{ name: 'https', port: 443 }] } };
const slice = {
  metadata: { labels: { 'kubernetes.io/service-name': 's' } },
  addressType: 'IPv4',
  endpoints: [{ addresses: ['10.0.0.1'] }],
  ports: [{ name: 'https', port: 8443 }],
};
const reader = {
  onChange: () => {},
  read: () => service,
  all: (resource) => (resource === resources.endpointslices ? [slice] : []),
};

it.each([
  ['an endpoint', false, { host: '10.0.0.1', port: 8443 }],
  ['the cluster IP, without aggregator routing', true, { host: '10.96.0.7', port: 443 }],
])('an extension server is reached at %s', (_, usesClusterIp, address) => {
  const servers = new ExtensionServers(reader, usesClusterIp);
  expect(servers.addresses({ namespace: 'n', service: 's', port: 443 })).toEqual([address]);
});
