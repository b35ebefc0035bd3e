import { expect, test } from 'vitest';
import { fileProblems } from './file-problems.ts';

const object = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n';
const pod = 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - name: a\n      imgae: b\n';

test.each([
  ['two objects', `${object}---\n${object}`, []],
  ['a patch', 'spec:\n  replicas: 2\n', []],
  ['a forgotten ---', `# two\n${object}${object}`, [[6, '"---" is missing']]],
  ['no kind', `${object}---\n# b\napiVersion: v1\nmetadata: { name: b }\n`, [[7, 'no "kind"']]],
  ['no apiVersion', 'kind: Pod\n', [[1, 'no "apiVersion"']]],
  ['a repeated key', `${object}---\n${object}  name: b\n`, [[10, '"name" is given twice']]],
  ['a misspelt field', `${object}---\n${pod}`, [[11, 'has no field "imgae"; did you mean "image"?']]],
  ['a field of a custom resource', pod.replace('v1', 'example.com/v1'), []],
  ['bad YAML', `${object}---\na: 1\n b: 2\n`, [[7, 'indentation']]],
  ['a bad experiment', 'title: x\nsteps:\n  - wiat: 1s\n', [[3, 'wiat']]],
])('marks the line of %s', (_, text, problems) => {
  const expected = problems.map(([line, words]) => ({ line, text: expect.stringContaining(words) }));
  expect(fileProblems('a.yaml', text)).toEqual(expected);
});

test('marks nothing in a file that is not YAML', () => {
  expect(fileProblems('notes.txt', 'a: [')).toEqual([]);
});
