import { expect, test } from 'vitest';
import { didYouMean, suggest } from './suggest.ts';

const names = ['node-1', 'node-2', 'node-3', 'store-1', 'store-2', 'scheduler', 'scheduler'];

test.each([
  ['node2', '; did you mean "node-2"?'],
  ['Sheduler', '; did you mean "scheduler"?'],
  ['store-3', '; did you mean "store-1" or "store-2"?'],
  ['node-4', undefined],
  ['kubelet', undefined],
  ['', undefined],
])('the guess for "%s" is %s', (word, guess) => {
  expect(didYouMean(word, names)).toBe(guess);
});

test('without a guess, few choices are listed and many are not', () => {
  const many = Array.from({ length: 41 }, (_, index) => `name-${index}`);
  expect(suggest('other', ['a', 'b', 'a'])).toBe('; there are: a, b');
  expect(suggest('other', many)).toBe('');
  expect(suggest('other', [])).toBe('');
});
