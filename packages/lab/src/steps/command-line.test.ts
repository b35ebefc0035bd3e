import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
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

test.each([
  'plain',
  '',
  'a b\n- c: d',
  `it's "both"`,
  '{{folder}} {{v}} {{{folder}}}',
  '$n $padding $& $1 \\',
  '{{U+0024}}',
  '.*(',
  '123',
])('the value %j of a parameter stays that value', (value) => {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { a: '{{v}}', b: '<{{v}}>' } };
  const steps = [
    { run: `label {{v}} a={{v}} "it's {{v}}" '" {{v}}' {{folder}}`, matches: '^{{v}}$' },
    { apply: [object] },
  ];
  const text = JSON.stringify({ title: 'a', parameters: { v: 'x' }, steps });
  const [run, apply] = readExperiment('a', text, true, { v: value }).steps;
  const variables = new Map([['folder', '/f']]);
  const words = splitArguments(substituteVariables(run.command, variables));
  expect(words).toEqual(['label', value, `a=${value}`, `it's ${value}`, `" ${value}`, '/f']);
  expect(new RegExp(substituteVariables(run.matches, variables)).test(value)).toBe(true);
  expect(substituteInObject(apply.objects[0], variables).data).toEqual({ a: value, b: `<${value}>` });
});
