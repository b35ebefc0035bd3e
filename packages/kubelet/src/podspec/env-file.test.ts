import { describe, expect, it } from 'vitest';
import { envFileValue } from './env-file.ts';

const text = `# who we are
NAME='web' # the first
  EMPTY=
BLANK=   # nothing
LONG='one
 two = $(x) \\ #
three'
LAST='it'
`;

describe('envFileValue', () => {
  it.each([
    ['NAME', 'web'],
    ['EMPTY', ''],
    ['BLANK', ''],
    ['LONG', 'one\n two = $(x) \\ #\nthree'],
    ['LAST', 'it'],
    ['NONE', undefined],
  ])('finds %s', (name, value) => {
    expect(envFileValue(text, name)).toBe(value);
  });

  it.each([
    ['NAME', "line 1: missing '='"],
    ["='x'", 'line 1: empty variable name'],
    ["A ='x'", "line 1: whitespace before '=' is not allowed"],
    ["\nA= 'x'", "line 2: unexpected content after whitespace following '='"],
    ['A=x', 'line 1: value must be enclosed in single quotes'],
    ["A='x'#y", 'line 1: unexpected content after closing quote'],
    ["A='x\ny'z", 'line 2: unexpected content after closing quote'],
    ["\nA='x\ny", 'line 2: unclosed single quote'],
  ])('refuses %j', (wrong, message) => {
    expect(() => envFileValue(wrong, 'B')).toThrow(message);
  });
});
