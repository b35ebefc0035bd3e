import { expect, it } from 'vitest';
import { reportsProgressInOrder } from './ordered-progress.ts';

it.each([
  ['3.3.27', false],
  ['3.4.23', false],
  ['3.4.30', false],
  ['3.4.31', true],
  ['3.5.0', false],
  ['3.5.12', false],
  ['3.5.13', true],
  ['3.5.21+wherry.0.1.0', true],
  ['3.6.0-rc.1', true],
  ['4.0.0', true],
  ['', false],
])('an etcd %s reports progress in order: %s', (version, isOrdered) => {
  expect(reportsProgressInOrder(version)).toBe(isOrdered);
});
