import type { Node } from '@wherry/api';
import { expect, it } from 'vitest';
import { planNodeRoutes } from './plan.ts';

const node = (podCIDR: string, address: string): Node => ({
  metadata: { name: address },
  spec: { podCIDR },
  status: { addresses: [{ type: 'InternalIP', address }] },
});

it('routes to each node’s pods, and leaves other clusters’ routes and load balancers alone', () => {
  const nodes = [node('10.244.0.0/24', '172.30.0.11'), node('10.244.1.0/24', '172.30.0.12'), node('', '172.30.0.13')];
  const present = [
    { destination: '10.244.1.0/24', via: '172.30.9.12' },
    { destination: '10.244.7.0/24', via: '172.30.0.11' },
    { destination: '10.245.0.0/24', via: '172.30.8.11' },
    { destination: '172.30.0.112', via: '172.30.0.11' },
  ];
  expect(planNodeRoutes(nodes, present)).toEqual({
    own: [{ destination: '10.244.7.0/24', via: '172.30.0.11' }],
    wanted: [{ destination: '10.244.0.0/24', via: '172.30.0.11' }],
    taken: ['10.244.1.0/24'],
  });
});

it('routes each family’s pod CIDR through the node’s address of that family', () => {
  const dual: Node = {
    metadata: { name: 'dual' },
    spec: { podCIDR: '10.244.0.0/24', podCIDRs: ['10.244.0.0/24', 'fd00:10:244::/64'] },
    status: { addresses: ['172.30.0.11', 'fd00:30::b'].map((address) => ({ type: 'InternalIP', address })) },
  };
  expect(planNodeRoutes([dual], []).wanted).toEqual([
    { destination: '10.244.0.0/24', via: '172.30.0.11' },
    { destination: 'fd00:10:244::/64', via: 'fd00:30::b' },
  ]);
});
