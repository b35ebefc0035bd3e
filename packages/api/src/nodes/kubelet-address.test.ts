import { expect, it } from 'vitest';
import { kubeletAddressOf } from './kubelet-address.ts';

const addresses = [
  { type: 'Hostname', address: 'n1' },
  { type: 'InternalIP', address: '10.0.0.1' },
];

it('prefers the types in their order, whatever the order of the addresses', () => {
  const daemonEndpoints = { kubeletEndpoint: { Port: 7 } };
  const node = { status: { addresses, daemonEndpoints } };
  expect(kubeletAddressOf(node, ['ExternalIP', 'InternalIP', 'Hostname'])).toEqual({ host: '10.0.0.1', port: 7 });
});

it('defaults to upstream’s port when the node reports none, and ignores other address types', () => {
  expect(kubeletAddressOf({ status: { addresses } }, ['Hostname'])).toEqual({ host: 'n1', port: 10_250 });
  const daemonEndpoints = { kubeletEndpoint: { Port: 0 } };
  expect(kubeletAddressOf({ status: { addresses, daemonEndpoints } }, ['Hostname'])).toEqual({
    host: 'n1',
    port: 10_250,
  });
  expect(kubeletAddressOf({ status: { addresses } }, ['ExternalIP'])).toBeUndefined();
});
