import { expect, test } from 'vitest';
import { namedFiles, namesFile } from './file-names.ts';

test.each([
  ['apply -f secret.yaml', 'secret.yaml', true],
  ['apply -f my-secret.yaml', 'secret.yaml', false],
  ['apply -f secret.yaml.bak', 'secret.yaml', false],
  ['apply -f secretXyaml', 'secret.yaml', false],
  ['apply -f other/secret.yaml', 'secret.yaml', false],
  ['apply -f ./secret.yaml; ls', 'secret.yaml', true],
  ['apply -fa.yaml,b.yaml', 'a.yaml', true],
  ['apply -fa.yaml,b.yaml', 'b.yaml', true],
  ['create configmap a --from-file=key=a.txt', 'a.txt', true],
  ['apply -f "my app/web.yaml"', 'my app/web.yaml', true],
  ['apply -f my\\ app/', 'my app/web.yaml', true],
  ['apply -f app/db.yaml', 'app/web.yaml', false],
  ['apply -f .', 'web.yaml', true],
])('"%s" names %s: %s', (line, name, isNamed) => {
  expect(namesFile(line, name)).toBe(isNamed);
});

test('a line that runs an experiment also needs the files that this names, from its own folder', () => {
  const experiment = 'steps: [{ load: a.yaml }, { run: apply -f ../app/ }]';
  const others = ['a.yaml', 'runs/a.yaml', 'app/b.yaml', 'runs/c.yaml'].map((name) => [name, '']);
  const texts = new Map([['runs/e.yaml', experiment], ...others]);
  expect(namedFiles('lab run runs/e.yaml', texts)).toEqual(['runs/e.yaml', 'runs/a.yaml', 'app/b.yaml']);
  expect(namedFiles('cat runs/e.yaml', texts)).toEqual(['runs/e.yaml']);
});
