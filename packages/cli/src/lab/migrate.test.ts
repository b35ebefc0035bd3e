import { expect, test } from 'vitest';
import { migrateRun, migrateStudy } from './migrate.ts';

test.each([
  ['wherry lab run a --seed 1', 'mitigated', 'wherry lab run --failures mitigated a --seed 1'],
  ['wherry lab run a --cluster b', 'mitigated', 'wherry lab run a --cluster b'],
  ['wherry lab run a --kubeconfig b', undefined, 'wherry lab run a --kubeconfig b'],
])('a run of "%s" that names no mode was %s', (stored, failures, command) => {
  expect(migrateRun({ command: stored })).toEqual({ failures, command });
});

test('a run that names its mode stays as it is', () => {
  const run = { failures: 'upstream', command: 'wherry lab run a' };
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
