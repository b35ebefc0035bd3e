import { expect, test } from 'vitest';
import { splitArguments, substituteInObject, substituteVariables } from './command-line.ts';

test('quotes keep the words of a command together', () => {
  expect(splitArguments(`label cm one note="b c" '' x`)).toEqual(['label', 'cm', 'one', 'note=b c', '', 'x']);
  expect(splitArguments(`exec -- node -e "say('hello')"`)).toEqual(['exec', '--', 'node', '-e', "say('hello')"]);
});

test('only stored variables are substituted', () => {
  const remembered = new Map([['token', 'abc']]);
  expect(substituteVariables('get x={{token}}&y={{token}}', remembered)).toBe('get x=abc&y=abc');
  expect(() => substituteVariables('{{tokken}}', remembered)).toThrow('nothing is saved as "tokken"');
});

test('the values of one step have a limit, also when they are spread over an object', () => {
  const saved = new Map([['big', 'x'.repeat(10_000)]]);
  const problem = 'with {{big}}, the substituted values have more than 4194304 characters in all';
  expect(() => substituteVariables('{{big}}'.repeat(100_000), saved)).toThrow(problem);
  expect(() => substituteInObject({ args: Array(500).fill('{{big}}') }, saved)).toThrow(problem);
  expect(substituteInObject({ a: '{{big}} {{other}}' }, saved)).toEqual({ a: `${saved.get('big')} {{other}}` });
});
