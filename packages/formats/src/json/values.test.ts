import { expect, test } from 'vitest';
import { jsonEqual } from './values.ts';

test.each([
  [{ a: 1, b: [{ c: null }] }, { b: [{ c: null }], a: 1 }, true],
  [{ a: 1, b: undefined }, { a: 1 }, true],
  [{ a: 2n ** 60n }, { a: 2n ** 60n }, true],
  [{ a: null }, {}, false],
  [[], {}, false],
  [[1, 2], [2, 1], false],
  [JSON.parse('{"__proto__":{}}'), { other: {} }, false],
])('jsonEqual(%o, %o) is %s', (left, right, expected) => {
  expect([jsonEqual(left, right), jsonEqual(right, left)]).toEqual([expected, expected]);
});
