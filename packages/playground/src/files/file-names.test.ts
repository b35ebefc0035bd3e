import { expect, test } from 'vitest';
import { namesFile } from './file-names.ts';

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
])('"%s" names %s: %s', (line, name, isNamed) => {
  expect(namesFile(line, name)).toBe(isNamed);
});
