import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { causalChain, type RunResult } from '@wherry/lab';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { memoryDisk, testFolder } from '../harness/test-folder.ts';

const home = testFolder('lab', memoryDisk);
/** The lab measures times. In a session of its own it does not share one autogroup's CPU time with all other tests. */
const wherry = (...args: readonly string[]) =>
  run('setsid', ['--wait', 'sh', join(repository, 'wherry'), ...args], {
    environment: { WHERRY_HOME: home },
    timeoutMs: 220_000,
  });

beforeAll(() => mkdirSync(home, { recursive: true }));
afterAll(async () => {
  await wherry('engine', 'stop');
  rmSync(home, { recursive: true, force: true });
});

const results = new Map<string, RunResult>();

test.each([
  'leader-kill',
  'leader-cut-off',
  'follower-returns',
  'quorum-lost',
  'apiserver-kill',
  'node-dies',
  'manager-kill',
  'leader-frozen',
  'namespace-deleted',
])('%s goes as expected', async (name) => {
  const { code, stdout, stderr } = await wherry('lab', 'run', name, '--profile', 'fast', '--seed', '7');
  expect(code, `${stdout}\n${stderr}`).toBe(0);
  const page = /^Report: (.*)$/m.exec(stdout)?.[1] ?? '';
  expect(readFileSync(page, 'utf8')).toContain(`"experiment":"${name}"`);
  results.set(name, JSON.parse(readFileSync(join(page, '../run.json'), 'utf8')));
  // As upstream's, a daemon that loses its Lease exits.
  const errors = results.get(name)?.events.filter(({ isError }) => isError);
  expect(
    errors.filter(({ details }) => !details?.some((line) => /^reason: [lL]eaderelection lost$/.test(line))),
  ).toEqual([]);
});

test('the record traces the start of a new pod back to the node that stopped responding', () => {
  const events = results.get('node-dies')?.events ?? [];
  const starts = events.filter(({ lane, kind }) => lane === 'kubelet-node-1' && kind === 'plan');
  const actors = starts.map((start) =>
    causalChain(events, start)
      .map(({ text }) => text.split(' ')[0])
      .join(' '),
  );
  expect(actors.join('\n')).toContain(
    'kubelet scheduler replicaset-controller taint-eviction-controller node-lifecycle-controller',
  );
});

/** Runs a user-defined experiment. */
function runOwn(name: string, experiment: object, ...flags: readonly string[]) {
  const file = join(home, `${name}.yaml`);
  writeFileSync(file, JSON.stringify({ title: name, ...experiment }));
  return wherry('lab', 'run', file, '--profile', 'fast', ...flags);
}

test('a seed determines the plan', async () => {
  const wait = { wait: ['1ms', '500ms'] };
  const steps = [wait, { fault: 'pause', target: 'scheduler', for: '1m', name: 'paused' }, wait, { stop: 'paused' }];
  const planOf = async (seed: string) =>
    (await runOwn('seeded', { steps }, '--seed', seed)).stdout.match(/^ {2}✓ .*(?= \()/gm);
  const plan = await planOf('1');
  expect(plan).toHaveLength(steps.length);
  expect(await planOf('1')).toEqual(plan);
  expect(await planOf('2')).not.toEqual(plan);
});

// Each invariant, and a run in which a bug violates it. bugs.long.test.ts has each bug alone, and the runs without it.
const violations = [
  ['leader-cut-off', ['commit-without-quorum'], ['no-lost-write', 'same-history', 'linearizable']],
  ['voter-restarts', ['forget-vote'], ['one-leader-per-term']],
  [
    'apiserver-lags',
    ['list-from-stale-cache', 'replay-watch-events'],
    ['linearizable', 'monotonic-resource-version', 'ordered-watch'],
  ],
  ['second-binding', ['rebind-pods'], ['one-node-per-pod']],
  ['cache-lags', ['ignore-own-writes'], ['no-surplus-pods']],
  ['kubelet-frozen', ['force-delete-pods'], ['one-pod-per-name', 'no-request-after-grace']],
] as const;

test.each(violations)('%s with %s violates %s', async (name, bugs, ids) => {
  const flags = bugs.flatMap((bug) => ['--bug', bug]);
  // Otherwise chance decides whether any write reaches the old leader before it steps down. simulated.test.ts has the default.
  if (name === 'leader-cut-off') {
    flags.push('--mitigation', 'leader-only');
  }
  const { code, stdout, stderr } = await wherry('lab', 'run', name, '--profile', 'fast', '-o', 'json', ...flags);
  expect(code, stderr).toBe(2);
  const { invariants, verdict } = JSON.parse(stdout);
  const violated = invariants.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id);
  // What else a store with two histories breaks depends on timing.
  const isOfStore = ['leader-cut-off', 'voter-restarts'].includes(name);
  expect(violated, stderr).toEqual(isOfStore ? expect.arrayContaining([...ids]) : ids);
  expect(verdict).toBe('failed');
  // No --bug violates these two; the planted bugs of tests/lab/explore do.
  const covered = [...violations.flatMap(([, , all]) => all), 'pods-fit-nodes', 'no-crash'];
  expect(new Set(covered)).toEqual(new Set(invariants.map(({ id }) => id)));
});

test('hollow nodes, parallel steps, and expectations on requests and metrics', async () => {
  const steps = [
    { wait: '1ms', name: 'start' },
    { clients: 1, request: '/api/v1/secrets', name: 'denied' },
    {
      parallel: [
        { until: { node: 'hollow-node-2', ready: true } },
        [{ until: { clients: 'denied', status: 403 } }, { until: { writes: 'acknowledged' } }],
      ],
      name: 'both',
    },
    { apply: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'Invalid' } }], fails: true, name: 'end' },
  ];
  const period = { from: 'start', to: 'both' };
  const expectations = [
    { name: 'latency', measure: 'latency', ...period, atMost: '1h' },
    { name: 'errors', measure: 'errorRate', of: 'denied', from: 'start', to: 'end', atMost: '1%' },
    {
      name: 'refusals',
      measure: 'increase',
      metric: 'apiserver_request_total{code="422"}',
      from: 'both',
      to: 'end',
      atLeast: 1,
    },
    { name: 'leads', metric: 'etcd_server_is_leader', daemon: 'store', to: 'end', atLeast: 1 },
  ];
  const experiment = { cluster: { hollowNodes: 2 }, steps, expect: expectations };
  const { code, stdout, stderr } = await runOwn('measured', experiment, '-o', 'json');
  const result = JSON.parse(stdout);
  expect(result.steps.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  expect(result.expectations, stderr).toMatchObject([
    { held: true, observedMs: expect.any(Number) },
    { held: false, observed: 100, wanted: 'at most 1%' },
    { held: true, observed: 1 },
    { held: true, observed: 1 },
  ]);
  expect(code).toBe(2);
});
