import type { Node } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { balancingNodes, nodesWithEndpoints, planRoutes } from './routes.ts';

const nodes = new Map([
  ['n1', '10.0.0.1'],
  ['n2', '10.0.0.2'],
  ['n3', '10.0.0.3'],
]);
const service = (key: string, wanted?: string[]) => ({
  key,
  address: `192.0.2.${key}`,
  nodes: wanted === undefined ? undefined : new Set(wanted),
});

describe('planRoutes', () => {
  it('spreads addresses over the nodes, and moves only those of a node that is lost', () => {
    const many = Array.from({ length: 60 }, (_, index) => service(`${index}`));
    const first = planRoutes(many, nodes, []);
    expect(new Set(first.map(({ via }) => via)).size).toBe(3);
    const second = planRoutes(many, new Map([...nodes].slice(1)), first);
    expect(second).toHaveLength(60);
    expect(second.filter((route, index) => route.via !== first[index]?.via)).toHaveLength(
      first.filter(({ via }) => via === '10.0.0.1').length,
    );
  });

  it('routes to a node with local endpoints if the Service requires it, and nowhere without one', () => {
    expect(planRoutes([service('1', ['n3'])], nodes, [{ destination: '192.0.2.1', via: '10.0.0.1' }])).toEqual([
      { destination: '192.0.2.1', via: '10.0.0.3' },
    ]);
    expect(planRoutes([service('1', [])], nodes, [])).toEqual([]);
  });
});

it('balancingNodes omits nodes that are not ready, excluded, being deleted or simulated', () => {
  const node = (name: string, ready: string, address: string, metadata: Node['metadata'] = {}) =>
    asStored<Node>({
      metadata: { name, ...metadata },
      status: { conditions: [{ type: 'Ready', status: ready }], addresses: [{ type: 'InternalIP', address }] },
    });
  const found = balancingNodes(
    [
      node('a', 'True', '10.0.0.1'),
      node('b', 'Unknown', '10.0.0.2'),
      node('c', 'True', '127.0.0.1'),
      node('d', 'True', '10.0.0.4', { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } }),
      node('e', 'True', '10.0.0.5', { deletionTimestamp: '2025-01-01T00:00:00Z' }),
    ],
    'IPv4',
  );
  expect([...found]).toEqual([['a', '10.0.0.1']]);
});

it('nodesWithEndpoints falls back to terminating endpoints', () => {
  const endpoint = (nodeName: string, ready: boolean, serving: boolean) => ({
    addresses: ['10.1.0.1'],
    nodeName,
    conditions: { ready, serving, terminating: !ready },
  });
  const of = (...endpoints: ReturnType<typeof endpoint>[]) =>
    [...nodesWithEndpoints([{ addressType: 'IPv4', endpoints }])].join();
  expect(of(endpoint('a', true, true), endpoint('b', false, true))).toBe('a');
  expect(of(endpoint('b', false, true), endpoint('c', false, false))).toBe('b');
});
