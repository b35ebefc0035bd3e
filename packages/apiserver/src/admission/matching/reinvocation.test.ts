import { expect, it } from 'vitest';
import { Reinvocation } from './reinvocation.ts';

it('reinvokes IfNeeded plugins after a later change', () => {
  const reinvocation = new Reinvocation();
  reinvocation.invoked('first', true, true);
  expect(reinvocation.isDue('first')).toBe(false);
  reinvocation.invoked('indifferent', true, false);
  reinvocation.invoked('last', false, true);
  expect(['first', 'indifferent', 'last'].map((id) => reinvocation.isDue(id))).toEqual([true, false, false]);
  reinvocation.changed();
  expect(reinvocation.isDue('last')).toBe(true);
});
