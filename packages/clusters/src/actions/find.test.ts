import { expect, test } from 'vitest';
import { daemonsOnNode, findDaemon } from './find.ts';

const spec = (name: string, kind = 'kubelet') => ({ name, kind });

test('a daemon is found by a name, or a kind with only one daemon', () => {
  const specs = [spec('store-1', 'store'), spec('kubelet-node-1'), spec('kubelet-node-2')];
  const layout = { name: 'lab' };
  expect(findDaemon(specs, 'kubelet-node-2', layout).name).toBe('kubelet-node-2');
  expect(findDaemon(specs, 'store', layout).name).toBe('store-1');
  expect(() => findDaemon(specs, 'kubelet', layout)).toThrow(
    'several of kind "kubelet": name one of kubelet-node-1, kubelet-node-2',
  );
  expect(() => findDaemon(specs, 'nonsense', layout)).toThrow(
    'has no daemon "nonsense": it has store-1, kubelet-node-1',
  );
  expect(() => findDaemon([], 'store', layout)).toThrow('has no daemon "store": it is down');
});

test('a node is a worker or a machine of the control plane', () => {
  const daemons = [
    { name: 'store-1', machine: 'control-plane-1' },
    { name: 'kubelet-node-1', node: 'node-1' },
    { name: 'dns' },
  ];
  const cluster = { name: 'lab' };
  expect(daemonsOnNode(daemons, 'control-plane-1', cluster)).toEqual([daemons[0]]);
  expect(daemonsOnNode(daemons, 'node-1', cluster)).toEqual([daemons[1]]);
  expect(() => daemonsOnNode(daemons, 'dns', cluster)).toThrow('has no node "dns": it has control-plane-1, node-1');
});
