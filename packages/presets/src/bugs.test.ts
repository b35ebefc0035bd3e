import { expect, test } from 'vitest';
import { changeBugs } from './bugs.ts';

test.each([
  [['forget-vote'], undefined, ['forget-vote']],
  [['forget-vote'], ['forget-vote', 'ack-before-fsync'], ['forget-vote', 'ack-before-fsync']],
  [['forget-vote'], ['forget-vote-'], []],
])('%j changed by %j is %j', (recorded, changes, expected) => {
  expect(changeBugs(recorded, changes)).toEqual(expected);
});

test('an unknown bug is refused', () => {
  expect(() => changeBugs([], ['forget'])).toThrow('There is no bug "forget"');
});
