import { expect, test } from 'vitest';
import { migrateRun, migrateStudy } from './migrate.ts';

test.each([
  ['wherry lab run a --seed 1', 'mitigated', 'wherry lab run --failures mitigated a --seed 1'],
  ['wherry lab run a --cluster b', 'mitigated', 'wherry lab run a --cluster b'],
  ['wherry lab run a --kubeconfig b', undefined, 'wherry lab run a --kubeconfig b'],
])('a run of "%s" that names no mode was %s', (stored, failures, command) => {
  expect(migrateRun({ command: stored, events: [] })).toEqual({ failures, command, events: [] });
});

test('a run that names its mode stays as it is', () => {
  const run = { failures: 'upstream', command: 'wherry lab run a', events: [] };
  expect(migrateRun(run)).toEqual(run);
});

test.each([
  ['failures mitigated', 'wherry lab run a', 'wherry lab run --failures mitigated a'],
  ['failures mitigated', 'wherry lab run a --failures=mitigated', 'wherry lab run a --failures=mitigated'],
  ['failures upstream', 'wherry lab run a', 'wherry lab run a'],
])('a study with %s, and each of its runs, is repeated in that mode: %s', (failures, stored, command) => {
  const mode = `Wherry, simulated, profile upstream, ${failures}`;
  expect(migrateStudy({ mode, command: stored, runs: [{ command: stored }] })).toEqual({
    mode,
    command,
    runs: [{ command }],
  });
});

test.each([
  [
    { kind: 'plan', text: 'scheduler default/a: node-1: best', read: [] },
    { controller: 'scheduler', key: 'default/a' },
  ],
  [{ kind: 'plan', text: 'Deleting pod: default/a' }, {}],
  [{ kind: 'problem', text: 'ann (kubectl): create pods/default/a' }, {}],
  [
    { kind: 'request', text: 'ann (kubectl): create pods/default/a' },
    { request: { user: 'ann', program: 'kubectl', verb: 'create', path: 'pods/default/a', receivedMs: 9 } },
  ],
  [
    { kind: 'request', text: 'ann (): list pods, answered with 429', request: { receivedMs: 5 } },
    { request: { user: 'ann', program: '', verb: 'list', path: 'pods', receivedMs: 5, isRefused: true, code: 429 } },
  ],
])('the event %j gets the fields %j', (stored, fields) => {
  const { events } = migrateRun({ failures: 'upstream', events: [{ atMs: 9, ...stored }] });
  expect(events).toEqual([{ atMs: 9, ...stored, ...fields }]);
});
