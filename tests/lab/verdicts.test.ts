// One experiment that holds and one that a bug turns red. experiments.test.ts has the others, and their times.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../harness/cluster.ts';
import { DEADLINE_MS } from '../harness/deadline.ts';
import { longTimers } from '../harness/long-timers.ts';
import { repository } from '../harness/repository.ts';

const flags = ['--stores=3', '--enable-fault-injection', ...longTimers];
const cluster = new Cluster({ name: 'verdicts', nodes: 0, port: 17_592, flags });

beforeAll(() => cluster.up());
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

/** Runs a built-in experiment without its expectations, which are durations. */
async function run(file) {
  const {
    expect: _,
    steps,
    ...experiment
  } = load(readFileSync(join(repository, 'packages/lab/experiments', file), 'utf8'));
  const patient = steps.map((step) => ('until' in step ? { ...step, within: `${DEADLINE_MS}ms` } : step));
  const path = join(cluster.home, file);
  writeFileSync(path, JSON.stringify({ ...experiment, steps: patient }));
  const words = ['lab', 'run', path, '--cluster', cluster.name, '--yes', '--seed=1', '-o', 'json'];
  const { code, stdout, stderr } = await cluster.wherry(words, { timeoutMs: 2 * DEADLINE_MS });
  expect(stdout, stderr).not.toBe('');
  const result = JSON.parse(stdout);
  const withVerdict = (wanted) => result.invariants.flatMap(({ id, verdict }) => (verdict === wanted ? [id] : []));
  return { code, stderr, result, held: withVerdict('held'), violated: withVerdict('violated') };
}

test("the invariants hold when the store's leader is killed", async () => {
  const { code, stderr, result, held } = await run('01-leader-kill.yaml');
  expect(code, stderr).toBe(0);
  expect(held).toEqual(
    expect.arrayContaining(['no-lost-write', 'one-leader-per-term', 'same-history', 'ordered-watch', 'no-crash']),
  );
  expect(readFileSync(result.report, 'utf8')).toContain('"experiment":"leader-kill"');
});

test('a second Binding violates one-node-per-pod with --bug rebind-pods', async () => {
  await cluster.wherryOk(['up', '--bug', 'rebind-pods']);
  const { code, stderr, result, violated } = await run('44-second-binding.yaml');
  expect([code, result.verdict, violated], stderr).toEqual([2, 'failed', ['one-node-per-pod']]);
});
