import { expect, it } from 'vitest';
import { stopSlices } from './cgroups.ts';

it.each([
  ['the last cluster', ['wherry.slice', 'wherry-a_b.slice', 'wherry-a_b-node_1.slice'], []],
  ['one of two', ['wherry.slice', 'wherry-a_b.slice', 'wherry-c.slice'], ['wherry.slice', 'wherry-c.slice']],
  ['a cluster without slices', [], []],
  [
    'one node',
    ['wherry.slice', 'wherry-a.slice', 'wherry-a-node_1.slice', 'wherry-a-node_2.slice'],
    ['wherry.slice', 'wherry-a.slice', 'wherry-a-node_2.slice'],
    ['a', 'node-1'],
  ],
])('stopSlices of %s', async (_, before, after, names = ['a-b']) => {
  let active: string[] = before;
  await stopSlices(names, async ([verb, unit = '']) => {
    if (verb === 'list-units') {
      return active.map((name) => `${name} loaded active active Slice /wherry\n`).join('');
    }
    expect(active).toContain(unit);
    active = active.filter((name) => name !== unit && !name.startsWith(unit.replace('.slice', '-')));
    return '';
  });
  expect(active).toEqual(after);
});
