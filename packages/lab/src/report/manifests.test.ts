import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { ManifestRecord, manifestPaths, recordedInputs } from './manifests.ts';

const stepsOf = (steps, given = {}) =>
  readExperiment('a', JSON.stringify({ title: 'a', parameters: { v: 'x' }, steps }), true, given).steps;

test.each([
  ['apply -f a.yaml -f=b.yaml', ['a.yaml', 'b.yaml']],
  ['-n shop create --filename a,b --filename=c', ['a', 'b', 'c']],
  ['apply -k {{v}}', ['my folder']],
  ['apply -f {{folder}}/a.yaml --force', []],
  ['logs -f web', []],
])('the command %j applies %j', (run, paths) => {
  expect(manifestPaths(stepsOf([{ run }], { v: 'my folder' }))).toEqual(paths);
});

test('a record has each manifest once, with its values, and only the source of one that is too large', () => {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { a: '{{v}}$padding' } };
  const record = new ManifestRecord();
  record.addObjects(stepsOf([{ apply: [object] }, { apply: [object] }], { v: '$n!' }));
  record.addObjects(stepsOf([{ apply: [object], times: 5, padding: 1000 }]));
  expect(record.manifests).toEqual([
    { source: 'apply ConfigMap a', text: expect.stringContaining('a: $n!\n') },
    { source: expect.stringContaining('(5)') },
  ]);
});

test('a record has the files that are manifests, and no objects that a parameter of a Secret may have filled', () => {
  const pod = 'apiVersion: v1\nkind: Pod\n';
  const manifests = [
    { source: 'app/pod.yaml', text: pod },
    { source: 'app/account.json', text: '{"private_key":"xyz"}' },
    { source: 'apply Pod a', text: pod },
  ];
  const texts = (parameters) => recordedInputs({ file: '', manifests }, parameters).manifests.map(({ text }) => text);
  expect(texts([])).toEqual([pod, undefined, pod]);
  expect(texts(['word'])).toEqual([pod, undefined, undefined]);
});
