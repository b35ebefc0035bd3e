import { expect, test } from 'vitest';
import { newRecording } from '../link/link.ts';
import { mayHaveFormerNames } from '../link/migrate.ts';
import { migrateNames } from './migrate-names.ts';

const start = newRecording('0.7.0', { kind: 'application' });
const click = (kind) => [0, { kind: 'console', path: 'fault', body: { kind, targets: ['a'] } }];

test.each([
  ['0.7.0', [click('cut')], true],
  ['0.8.0', [click('cut')], true],
  ['0.8.0', [], false],
  ['0.9.0', [click('cut')], false],
  ['0.10.0', [click('cut')], false],
])('a link of %s with the actions %j may have former names: %s', (version, actions, may) => {
  expect(mayHaveFormerNames({ ...start, version, actions })).toBe(may);
});

test("an earlier link's clicks get today's names of faults", () => {
  const { actions } = migrateNames({ ...start, actions: ['cut', 'unplug', 'kill'].map(click) });
  expect(actions).toEqual(['partition', 'disconnect-node', 'kill'].map(click));
});

test("an earlier link's commands and experiments get today's names", () => {
  const text = 'title: a\nsteps: [{ fault: unplug, target: node-1, as: b }]';
  const today = { title: 'a', steps: [{ fault: 'disconnect-node', target: 'node-1', name: 'b' }] };
  const files = { 'a.yaml': text, 'pod.yaml': 'kind: Pod # as: b', 'notes.txt': '{ [' };
  const typed = { kind: 'command', line: 'wherry fault add cut a b', files };
  const stored = { ...start, scene: { kind: 'experiment', name: 'a', text }, actions: [[0, typed]] };
  const { scene, actions } = migrateNames(stored);
  expect(JSON.parse(scene.text)).toEqual(today);
  expect(actions[0][1]).toEqual({
    kind: 'command',
    line: 'wherry fault add partition a b',
    files: { ...files, 'a.yaml': scene.text },
  });
});
