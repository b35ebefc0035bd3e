import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { SecretValues } from './secret-values.ts';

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
  ['parameters: { word: xyz }\nsteps: [{ apply: [{ kind: Secret, stringData: { key: {{word}} } }] }]'],
])('the file %s keeps the key and loses the value', (text) => {
  const hidden = new SecretValues().hideInFile(text);
  expect(hidden).toMatch(/key/);
  expect(hidden).toMatch(/REDACTED/);
  expect(hidden).not.toMatch(/xyz|eHl6/);
});

test('a file without values stays as it is, and one that cannot be parsed is left out', () => {
  const plain = '# mounts a secret\nkind:  Pod\n';
  expect(new SecretValues().hideInFile(plain)).toBe(plain);
  expect(new SecretValues().hideInFile('kind: Secret\nstringData: { key: xyz')).toBeUndefined();
});

test('an experiment without its values can still be read', () => {
  const text = `
title: t
parameters: { word: xyz, pause: 1s }
steps: [{ wait: {{pause}} }, { run: 'create secret generic a --from-literal=key={{word}}' }]`;
  expect(readExperiment('e', new SecretValues().hideInFile(text)).steps).toMatchObject([
    { fromMs: 1000 },
    { command: 'create secret generic a --from-literal=key=REDACTED' },
  ]);
});

test('a long value goes from any text in each spelling, but names and the words of the record stay', () => {
  const secrets = new SecretValues();
  const stringData = { a: 'long-password', user: 'postgres', b: 'violated', c: 'true' };
  secrets.learn([{ kind: 'Secret', metadata: { name: 'postgres' }, stringData }]);
  const record = { text: `postgres true long-password ${btoa('long-password')}`, verdict: 'violated' };
  expect(secrets.hide(record)).toEqual({ text: 'postgres true REDACTED REDACTED', verdict: 'violated' });
});

test.each([
  [{ what: 'wherry get secret a -o yaml', output: 'ue: eHl6\nkind: Secret' }, { output: 'REDACTED' }],
  [
    { what: 'wherry get secret a -ojson', problem: 'unexpected output: xy' },
    { problem: 'unexpected output: REDACTED' },
  ],
  [{ what: 'wherry get secrets', output: 'a Opaque 1' }, { output: 'a Opaque 1' }],
  [{ what: 'wherry exec p -- env', output: 'PIN=4711\nPORT=47110' }, { output: 'PIN=REDACTED\nPORT=47110' }],
])('the step %j becomes %j', (step, hidden) => {
  const secrets = new SecretValues();
  secrets.add('4711');
  expect(secrets.hideInStep(step)).toMatchObject(hidden);
});

test('a study tells the values of a parameter apart without showing them', () => {
  const secrets = new SecretValues();
  secrets.learnFile("steps: [{ run: 'create secret generic a --from-literal=key={{word}}' }]");
  const runs = ['x', 'y z', 'x'].map((word) => ({ values: { word, n: 1 }, command: `run --set 'word=${word}'` }));
  const study = secrets.hideInStudy({ command: "run --set 'word=x,y z' --set n=1", runs });
  expect(study.command).toBe('run --set word=REDACTED --set n=1');
  expect(study.runs.map(({ values }) => values.word)).toEqual(['REDACTED-1', 'REDACTED-2', 'REDACTED-1']);
  expect(study.runs[1].command).toBe('run --set word=REDACTED');
});
