import { expect, it } from 'vitest';
import { cyclesOf } from './cycles.ts';

it.each([
  ['ab bc ac aa', []],
  ['ab ba', [['ab', 'ba']]],
  ['ab bc ca cd', [['ab', 'bc', 'ca']]],
])('finds the cycles among the edges %s', (edges, cycles) => {
  const found = cyclesOf(edges.split(' ').map((why) => ({ from: why[0], to: why[1], why })));
  expect(found.map((cycle) => cycle.toSorted())).toEqual(cycles);
});
