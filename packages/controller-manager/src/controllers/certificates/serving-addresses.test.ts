import type { Node } from '@wherry/api';
import { expect, it } from 'vitest';
import { knownAddresses } from './serving-addresses.ts';

const node = (name: string, ...addresses: readonly string[]): Node => ({
  metadata: { name },
  status: {
    addresses: [{ type: 'Hostname', address: name }, ...addresses.map((address) => ({ type: 'InternalIP', address }))],
  },
});

it('separates a node’s own addresses from those of other nodes and the cluster', () => {
  const facts = {
    nodes: [
      node('n1', '192.0.2.1', '127.0.0.1', '10.96.0.1', '10.244.3.4', 'kubernetes', 'fd00:30::b', 'fd00:10:96::1'),
      node('n2', '192.0.2.2'),
    ],
    serverSlices: [{ addressType: 'IPv4', endpoints: [{ addresses: ['192.0.2.10'] }] }],
    clusterInfo: { data: { kubeconfig: 'clusters:\n- cluster:\n    server: https://192.0.2.9:6443\n  name: ""\n' } },
    ranges: ['10.96.0.0/12', '10.244.0.0/16', 'fd00:10:96::/112'],
  };
  expect(knownAddresses('n1', facts)).toEqual({
    own: ['192.0.2.1', 'fd00:30::b'],
    others: new Set(['192.0.2.2', '192.0.2.10', '192.0.2.9']),
  });
  expect(knownAddresses('n3', facts).own).toEqual([]);
});

it.each([
  '0.0.0.0',
  '224.0.0.1',
  '255.255.255.255',
  '::',
  '::1',
  'ff02::1',
  '::ffff:127.0.0.1',
  '::ffff:10.96.0.1',
  '010.0.0.1',
  '1.2.3',
])('%s is not an address of a node', (address) => {
  const facts = { nodes: [node('n1', address)], serverSlices: [], clusterInfo: undefined, ranges: ['10.96.0.0/12'] };
  expect(knownAddresses('n1', facts).own).toEqual([]);
});
