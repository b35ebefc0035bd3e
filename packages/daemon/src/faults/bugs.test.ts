import { expect, test } from 'vitest';
import { bugParts } from './bugs.ts';

const known = { one: { disk: 1 }, two: { read: 2 } };

test('only the parts of the named bugs are replaced', () => {
  expect(bugParts(known, [], undefined)).toEqual({});
  expect(bugParts(known, ['two'], {})).toEqual({ read: 2 });
  expect(bugParts(known, ['one', 'two'], {})).toEqual({ disk: 1, read: 2 });
});

test('a bug must be known, and needs fault injection', () => {
  expect(() => bugParts(known, ['toString'], {})).toThrow('There is no bug "toString": there are one, two');
  expect(() => bugParts(known, ['one'], undefined)).toThrow('--bug needs --enable-fault-injection');
});
