import { expect, test } from 'vitest';
import { withLeadersFor } from './roles.ts';

const members = [
  { name: 'store-1', kind: 'store', state: 'running', leader: false },
  { name: 'store-2', kind: 'store', state: 'running', leader: false },
  { name: 'store-3', kind: 'store', state: 'paused', leader: false },
  { name: 'scheduler-1', kind: 'scheduler', state: 'running', leader: true },
];

test.each([
  [['store-leader'], ['store-1', 'store-2'], ['store-2', 'scheduler-1']],
  [
    ['apiserver', 'node-1,store-followers'],
    ['store-1', 'store-2'],
    ['store-2', 'scheduler-1'],
  ],
  [['store-1', 'scheduler-leader'], [], ['scheduler-1']],
])('for the targets %j, %j are asked whether they lead', async (targets, expected, leaders) => {
  const asked = [];
  const found = await withLeadersFor(targets, members, async (name) => {
    asked.push(name);
    return name === 'store-2';
  });
  expect(asked).toEqual(expected);
  expect(found.filter(({ leader }) => leader).map(({ name }) => name)).toEqual(leaders);
});
