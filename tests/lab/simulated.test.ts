// Every built-in experiment on virtual time, as a user runs it.
import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bugs, mitigations } from '@wherry/presets';
import { afterAll, expect, test } from 'vitest';
import { officialRuns } from '../../packages/clusters/src/lab/measured.ts';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';
import { builtInNames as all, needingRealProcesses as real } from './built-in.ts';
import { changedFacts } from './problems.ts';
import { expectViewsToAgree } from './views.ts';

const home = testFolder('lab-simulated');
afterAll(() => rmSync(home, { recursive: true, force: true }));

const simulate = (name, ...flags) =>
  run('sh', [join(repository, 'wherry'), 'lab', 'run', name, '--simulate', '--seed=1', '-o', 'json', ...flags], {
    environment: { WHERRY_HOME: home },
    timeoutMs: 300_000,
  });

// facts.test.ts plays those that were measured on the official programs.
const unmeasured = all.filter((name) => !real.includes(name) && officialRuns(repository, name).length === 0);

test.concurrent.each(unmeasured)('%s passes', async (name) => {
  const { code, stdout, stderr } = await simulate(name);
  expect(code, stderr).toBe(0);
  const verdict = name === 'own-service' ? 'measured' : 'passed';
  expect(JSON.parse(stdout)).toMatchObject({ simulated: true, verdict, profile: 'upstream', seed: 1 });
  const record = join(dirname(JSON.parse(stdout).report), 'run.json');
  expectViewsToAgree(JSON.parse(readFileSync(record, 'utf8')));
});

test.each(real)('%s says why it needs real processes', async (name) => {
  const { code, stderr } = await simulate(name);
  expect(code).toBe(1);
  expect(stderr).toMatch(
    new RegExp(`wherry: "${name}" needs real processes: \\w.{20,}\\nThat concerns .+\\. It runs .*"wherry up".*\\n$`),
  );
});

test.concurrent.each(bugs)('--bug $name fails $experiment', async ({ name, experiment, invariant }) => {
  const { code, stdout, stderr } = await simulate(experiment, '--bug', name);
  expect(code, stderr).toBe(2);
  const violated = JSON.parse(stdout).invariants.flatMap(({ id, verdict }) => (verdict === 'violated' ? id : []));
  expect(violated).toEqual(expect.arrayContaining(invariant === undefined ? [] : [invariant]));
});

const plainRuns = new Map();

test.concurrent.each(mitigations)('--mitigation $name changes a fact of $experiment', async ({ name, experiment }) => {
  if (!plainRuns.has(experiment)) {
    plainRuns.set(experiment, simulate(experiment));
  }
  const plain = await plainRuns.get(experiment);
  expect(plain.code, plain.stderr).toBe(0);
  const mitigated = await simulate(experiment, '--mitigation', name);
  expect(mitigated.stdout, mitigated.stderr).not.toBe('');
  expect(changedFacts(JSON.parse(plain.stdout), JSON.parse(mitigated.stdout))).not.toEqual([]);
});
