import { expect, test } from 'vitest';
import { failureText } from './failure-text.ts';

const system = (code) => Object.assign(new Error(`${code}: at /x`), { code });

test.each([
  [system('ENOSPC'), 'wherry: ENOSPC: at /x. Free some space, and run the command again'],
  [system('EACCES'), 'wherry: EACCES: at /x. Check the owner and mode of the file and its folder, or use sudo'],
  [system('EROFS'), 'wherry: EROFS: at /x'],
  [new Error('Cannot use it', { cause: system('ENOTDIR') }), 'wherry: Cannot use it: ENOTDIR: at /x'],
])('%s is one line', (error, text) => expect(failureText(error)).toBe(text));

test('a mistake in the program has its stack', () => {
  expect(failureText(new TypeError('x is undefined'))).toMatch(/^wherry: x is undefined\n.*\n {4}at /);
});
