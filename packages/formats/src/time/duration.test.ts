import { expect, test } from 'vitest';
import { parseDuration, parseGoDuration } from './duration.ts';

test.each([
  ['0', 0n],
  ['-0', 0n],
  ['.5s', 500_000_000n],
  ['5.s', 5_000_000_000n],
  ['+1h2m3.004s', 3_723_004_000_000n],
  ['12μs', 12_000n],
  ['0.100000000000000000000h', 360_000_000_000n],
  ['9223372036854775807ns', 2n ** 63n - 1n],
  ['-9223372036854775808ns', -(2n ** 63n)],
])('%s is %s ns', (text, nanos) => expect(parseGoDuration(text)).toEqual({ nanos }));

test.each([
  ['', 'invalid'],
  ['-', 'invalid'],
  ['s', 'invalid'],
  ['.s', 'invalid'],
  ['3', 'missing unit in'],
  ['1d', 'unknown unit "d" in'],
  ['9223372036854775808ns', 'invalid'],
  ['3000000h', 'invalid'],
])('"%s" is refused: %s', (text, problem) => {
  expect(parseGoDuration(text)).toEqual({ error: `time: ${problem} duration "${text}"` });
  expect(parseDuration(text)).toBeUndefined();
});
