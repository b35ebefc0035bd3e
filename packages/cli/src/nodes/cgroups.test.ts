import { expect, it } from 'vitest';
import { stopSlices } from './cgroups.ts';

it.each([
  ['the last cluster', ['wherry.slice', 'wherry-a_b.slice', 'wherry-a_b-node_1.slice'], []],
  ['one of two', ['wherry.slice', 'wherry-a_b.slice', 'wherry-c.slice'], ['wherry.slice', 'wherry-c.slice']],
  ['a cluster without slices', [], []],
])('stopSlices of %s', async (_, before, after) => {
  let active: string[] = before;
  await stopSlices('a-b', async ([verb, unit = '']) => {
    if (verb === 'list-units') return active.map((name) => `${name} loaded active active Slice /wherry\n`).join('');
    expect(active).toContain(unit);
    active = active.filter((name) => name !== unit && !name.startsWith(unit.replace('.slice', '-')));
    return '';
  });
  expect(active).toEqual(after);
});
