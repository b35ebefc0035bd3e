import { expect, it } from 'vitest';
import { ttlOf, ttlStep } from './plan.ts';

it.each([
  [1, 0, '0'],
  [100, 0, '0'],
  [101, 0, '15'],
  // Hysteresis: a shrinking cluster keeps a step a little longer than a growing one.
  [95, 1, '15'],
  [89, 1, '0'],
  [5_000, 0, '300'],
])('%d nodes after step %d may cache for %s s', (nodes, step, seconds) => {
  expect(ttlOf(ttlStep(nodes, step))).toBe(seconds);
});
