import { expect, test } from 'vitest';
import { readChallenge } from '../challenges/challenge.ts';
import { readGivenFile } from '../explore/given-file.ts';
import { splitArguments } from './arguments.ts';
import { readExperiment } from './read-experiment.ts';

const below = (folder) => (path) => `${folder}/${path}`;

function stepOf(step, { parameters, given = {}, locate = below('d') } = {}) {
  const text = JSON.stringify({ title: 't', parameters, steps: [step] });
  return readExperiment('t', text, false, given, 'upstream', locate).steps[0];
}

test.each([
  ['apply -f a.yaml', 'apply -f d/a.yaml'],
  ['delete -fa.yaml,b --filename=c -k k', 'delete -fd/a.yaml,d/b --filename=d/c -k d/k'],
  ['apply -f "my app.yaml" -l "a in (b)"', `apply -f 'd/my app.yaml' -l "a in (b)"`],
  ['create configmap a --from-file k=a.txt --from-file=b', 'create configmap a --from-file k=d/a.txt --from-file=d/b'],
  ['patch deploy a --patch-file p.json', 'patch deploy a --patch-file d/p.json'],
  ['store snapshot restore b.db --bump-revision 5', 'store snapshot restore d/b.db --bump-revision 5'],
  ['cp -n shop a.txt web:/a.txt', 'cp -n shop d/a.txt web:/a.txt'],
  ['store snapshot save {{folder}}/b.db'],
  ['apply -f -'],
  ['logs -f web'],
  ['exec web -- rm -f a'],
])('in "%s", the paths are relative to the file', (run, located = run) => {
  expect(stepOf({ run }).command).toBe(located);
  expect(stepOf({ until: { run, matches: 'a' } }).condition.run).toBe(located);
  expect(stepOf({ parallel: [[{ assert: { run, matches: 'a' } }]] }).branches[0][0].condition.run).toBe(located);
});

test.each([
  ['{{app}}', {}, 'd/a.yaml'],
  ['{{app}}', { app: 'a.yaml' }, 'a.yaml'],
  ['{{ app }},own.yaml', { app: 'b,c' }, 'b,c,d/own.yaml'],
  ['{{app}}/web.yaml', { app: 'b' }, 'b/web.yaml'],
  ['apps/{{app}}', { app: 'apps' }, 'd/apps/apps'],
  ['web/a.yaml', { app: 'web' }, 'd/web/a.yaml'],
])('%s with the given values %j is %s', (path, given, located) => {
  const options = { parameters: { app: 'a.yaml' }, given };
  expect(stepOf({ load: path }, options).path).toBe(located);
  expect(splitArguments(stepOf({ run: `apply -f ${path}` }, options).command)).toEqual(['apply', '-f', located]);
});

test("a folder's name stays one argument, or is refused", () => {
  const { command } = stepOf({ run: 'apply -f a' }, { locate: below(`Ann's "new" course`) });
  expect(splitArguments(command)).toEqual(['apply', '-f', `Ann's "new" course/a`]);
  expect(() => stepOf({ load: 'a' }, { locate: below('b,c') })).toThrow('t: line 1: "b,c/a" would be read as two');
});

test('so are the paths of a challenge, and of the file of a search', () => {
  const steps = [{ run: 'apply -f a' }];
  const texts = { title: 't', difficulty: 'easy', complaint: 'c', hints: ['a', 'b'] };
  const file = { ...texts, setup: steps, check: [{ symptom: 's', steps }], solution: { cause: 'c', commands: ['c'] } };
  const { setup, check } = readChallenge('t', JSON.stringify(file), below('d'));
  expect([setup[0].command, check[0].steps[0].command]).toEqual(['apply -f d/a', 'apply -f d/a']);
  const { content } = readGivenFile('t', JSON.stringify({ title: 't', steps }), below('d'));
  expect(content.steps).toEqual([{ run: 'apply -f d/a' }]);
});
