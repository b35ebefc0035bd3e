import { expect, it } from 'vitest';
import { casesOf } from './mistakes.ts';
import { problemOf } from './verdict.ts';

const cases = casesOf({ right: 'defaults: { enforce: restricted }' });
const misspelt = cases.find(({ name }) => name === 'defaults.enforce: misspelt');
const exits = (message: string) => ({ kind: 'exits', message });
const starts = (pod: number, warnings = '') => ({ kind: 'starts', probe: { pod }, warnings });

it('derives mistakes from a right file', () => {
  const textOf = (what: string) => cases.find(({ name }) => name === `defaults.enforce: ${what}`).text;
  expect(textOf('misspelt')).toBe('defaults:\n  enforcex: restricted\n');
  expect(textOf('doubled')).toBe('defaults:\n  enforce: restricted\n  enforce: ""\n');
  expect(textOf('moved out')).toBe('defaults: {}\nenforce: restricted\n');
});

it.each([
  [exits('no'), starts(201), 'Wherry starts, and upstream exits: no'],
  [exits('no'), exits('unknown field "enforcex"'), 'the error names no file: unknown field "enforcex"'],
  [exits('no'), exits('under-test.yaml'), 'the error does not name enforcex: under-test.yaml'],
  [exits('no'), exits('under-test.yaml: unknown field "enforcex"'), undefined],
  [starts(403), exits('no'), 'upstream starts, and Wherry exits: no'],
  [starts(403), starts(201), 'pod: upstream 403, Wherry 201'],
  [starts(201), starts(201), 'Wherry does not warn of enforcex'],
  [starts(201), starts(201, 'unknown field "enforcex"'), undefined],
])('judges %j against %j', (official, wherry, problem) => {
  expect(problemOf(misspelt, official, wherry)).toBe(problem);
});
