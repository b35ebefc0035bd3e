import { expect, test } from 'vitest';
import { nodeStandIns, withNodeNames } from './fit.ts';

const cluster = (...workers) => [
  { kind: 'apiserver', machine: 'a-master' },
  ...['a-master', ...workers].map((node) => ({ kind: 'kubelet', node })),
];
const text = 'node-1 kubelet-node-2 node-3 hollow-node-1 node-1-disk kill-node';

test("the nodes of a file stand for a cluster's workers, in the order of their names", () => {
  expect(withNodeNames(text, nodeStandIns(cluster('w10', 'w9')))).toBe(
    'w9 kubelet-w10 node-3 hollow-node-1 node-1-disk kill-node',
  );
});

test('where a node has such a name, all names mean themselves', () => {
  expect(withNodeNames(text, nodeStandIns(cluster('gpu', 'node-2')))).toBe(text);
});
