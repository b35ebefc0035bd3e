import { expect, test } from 'vitest';
import { splitArguments } from './arguments.ts';
import { readExperiment } from './read-experiment.ts';
import { redactCommand, redactFile } from './redact.ts';

const applied = JSON.stringify({ kind: 'Secret', data: { key: btoa('xyz') } });

test.each([
  ['kind: Secret\nstringData: { key: xyz } # was xyz'],
  [`kind: Secret\ndata: { key: ${btoa('xyz')} }`],
  ['{"kind":"List","items":[{"kind":"Secret","stringData":{"key":"xyz"}}]}'],
  ['kind: SecretList\nitems: [{ stringData: { key: xyz } }]'],
  [`kind: Secret\nmetadata: { annotations: { key/last-applied-configuration: '${applied}' } }`],
  ['secretGenerator: [{ name: a, literals: [key=xyz] }]'],
  ['steps: [{ run: create secret generic a --from-literal=key=xyz }]'],
  [`steps: [{ run: "create secret generic a --from-literal 'key=a xyz'" }]`],
  ['steps: [{ run: create secret docker-registry key --docker-password xyz }]'],
  [`steps:\n- run: |\n    patch secret a -p '{"stringData":{"key":"xyz"}}'`],
  [`steps:\n- run: |\n    patch secret/a --type json -p='[{"op":"add","path":"/data/key","value":"xyz"}]'`],
  ['steps: [{ until: { object: secrets/a, contains: { data: { key: xyz } } } }]'],
  ['steps: [{ clients: 1, request: /api/v1/namespaces/a/secrets/b, body: { stringData: { key: xyz } } }]'],
  ["steps: [{ run: 'get secret key -o yaml', matches: xyz }]"],
  ['steps: [{ run: create secret generic a --from-literal=key=xyz }, { until: { run: logs p, matches: xyz } }]'],
  ['patches: [{ target: { kind: Secret, name: key }, patch: "[{op: add, path: /data/a, value: xyz}]" }]'],
  ['key: |\n  kind: Secret\n  stringData: { a: xyz }'],
  ['kind: Config\nusers: [{ name: a, user: { client-key-data: xyz } }]'],
  ['kind: TokenReview\nmetadata: { name: key }\nspec: { token: xyz }'],
  ['parameters: { word: xyz }\nsteps: [{ apply: [{ kind: Secret, stringData: { key: {{word}} } }] }]'],
])('the file %s keeps the key and loses the value', (text) => {
  const hidden = redactFile(text);
  expect(hidden).toMatch(/key/);
  expect(hidden).toMatch(/REDACTED/);
  expect(hidden).not.toMatch(/xyz|eHl6/);
});

test('a file without values stays as it is, and one that cannot be parsed is left out', () => {
  const plain = '# mounts a secret\nkind:  Pod\n';
  expect(redactFile(plain)).toBe(plain);
  expect(redactFile('kind: Secret\nstringData: { key: xyz')).toBeUndefined();
});

test('an experiment without its values can still be read', () => {
  const text = `
title: t
parameters: { word: xyz, pause: 1s }
steps: [{ wait: {{pause}} }, { run: 'create secret generic a --from-literal=key={{word}}' }]`;
  const [wait, create] = readExperiment('e', redactFile(text)).steps;
  expect(wait.fromMs).toBe(1000);
  expect(splitArguments(create.command).at(-1)).toBe('--from-literal=key=REDACTED');
});

test.each([
  ['get pods --token a.b.c', 'get pods --token REDACTED'],
  ['config set-credentials ann --token=a.b.c', 'config set-credentials ann --token=REDACTED'],
  ['config set users.ann.token a.b.c', 'config set users.ann.token REDACTED'],
  ['token create --ttl 1h abcdef.0123456789abcdef', 'token create --ttl 1h abcdef.REDACTED'],
  ['wait secret/a --for=jsonpath={.data.key}=eHl6', 'wait secret/a --for=jsonpath={.data.key}=REDACTED'],
  ['get pods --token={{saved}}', 'get pods --token={{saved}}'],
  ['server --token=$(TOKEN) --password-file /etc/p', 'server --token=$(TOKEN) --password-file /etc/p'],
  ['create configmap token --from-literal=a=b', 'create configmap token --from-literal=a=b'],
])('the command %s is recorded as %s', (typed, recorded) => {
  expect(redactCommand(typed)).toBe(recorded);
});

test.each(['xyz', `x "y' z`])('the value %s of a parameter of a Secret reaches a command, but no record', (word) => {
  const text = `
title: With {{word}}
parameters: { word: w, user: xyz }
steps:
  - run: create secret generic a --from-literal=key={{word}}
  - { run: 'exec db -- login "{{user}}:{{word}}"', matches: '^{{word}}$' }`;
  const { title, secretParameters, steps } = readExperiment('e', text, false, { word });
  expect([title, secretParameters]).toEqual(['With REDACTED', ['word']]);
  expect(splitArguments(steps[1].command).at(-1)).toBe(`xyz:${word}`);
  expect(splitArguments(redactCommand(steps[1].command)).at(-1)).toBe('xyz:REDACTED');
  expect(word).toMatch(new RegExp(steps[1].matches));
  expect(redactCommand(steps[1].matches)).toBe('REDACTED');
});
