import { expect, test } from 'vitest';
import { withoutChanges } from './manifests.ts';

const first = ['etcd', '--snapshot-count=10000'];

test.each([
  [['etcd', '--snapshot-count=5'], 'snapshot-count', first],
  [[...first, '--pre-vote=false'], 'pre-vote', first],
  [first, 'snapshot-count', ['etcd']],
])('%j without the change of %s', (command, name, expected) => {
  expect(withoutChanges(command, first, [name])).toEqual(expected);
});
