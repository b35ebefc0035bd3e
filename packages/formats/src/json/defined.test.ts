import { expect, it } from 'vitest';
import { withoutUndefined } from './defined.ts';

it('drops undefined fields and keeps other falsy values', () => {
  expect(withoutUndefined({ a: undefined, b: 0, c: '', d: null })).toStrictEqual({ b: 0, c: '', d: null });
});
