// One cluster of processes with a hollow node, run as any user on Linux or macOS would. The tests run in order.
import { hash } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { resources } from '@wherry/api';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { identify, stateOf } from '../../../packages/clusters/src/host/process-identity.ts';
import { Cluster, onEtcd } from '../../harness/cluster.ts';
import { eventually, holds } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { testFolder } from '../../harness/test-folder.ts';

const flags = ['--hollow-nodes', '1', ...longTimers];
const [port] = await freePorts(1);
// Another checkout may run its tests at the same time.
const home = testFolder(hash('sha256', repository).slice(0, 8));
const cluster = new Cluster({ name: 'processes', nodes: 0, port, home, flags });
const store = onEtcd ? [] : ['store'];
const leaders = ['scheduler', 'controller-manager'];
let replicas = 1;

const pids = async () => Object.fromEntries((await cluster.daemons()).map(({ name, pid }) => [name, pid]));
const status = async () => JSON.parse(await cluster.wherryOk(['status', '-o', 'json'])).daemons;

const managersLease = ['kube-controller-manager', { namespace: 'kube-system' }];
const holder = () =>
  cluster.withClient(async (client) => (await client.get(resources.leases, ...managersLease)).spec.holderIdentity);

/** A new pod gets ready only if every daemon does its part. */
async function runsAnotherPod() {
  await cluster.wherryOk(['scale', 'deployment/web', `--replicas=${++replicas}`]);
  await eventually(`${replicas} ready pods`, async () => {
    const read = (client) => client.get(resources.deployments, 'web', { namespace: 'default' });
    expect((await cluster.withClient(read)).status.readyReplicas).toBe(replicas);
  });
}

beforeAll(() => cluster.up());
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

test('a Deployment is rolled out', async () => {
  await cluster.wherryOk(['create', 'deployment', 'web', '--image=any']);
  await cluster.wherryOk(['rollout', 'status', 'deployment/web']);
  expect(await cluster.wherryOk(['get', 'pods', '-o', 'wide'])).toMatch(/^web-\S+ +1\/1 +Running .* hollow-node-1 /m);
});

test('status lists every daemon, as text and as JSON', async () => {
  const daemons = await status();
  expect(daemons.map(({ kind }) => kind)).toEqual([
    ...store,
    'apiserver',
    ...leaders,
    'metrics-server',
    'local-path',
    'hollow-nodes',
  ]);
  for (const daemon of daemons) {
    expect(Object.keys(daemon).sort()).toEqual(['addresses', 'healthy', 'kind', 'leader', 'name', 'pid', 'state']);
    expect(stateOf(identify(daemon.pid)), daemon.name).toBe('running');
  }
  expect(daemons.find(({ kind }) => kind === 'apiserver').addresses).toContain(`127.0.0.1:${port}`);
  expect(daemons.flatMap(({ kind, leader }) => (leader ? [kind] : []))).toEqual([...store, ...leaders]);
  expect(await cluster.wherryOk(['status'])).toMatch(/^NAME +KIND +PID +STATUS +LEADER +ADDRESSES\n/);
});

test('a second up touches nothing', async () => {
  const before = await pids();
  await cluster.wherryOk(['up']);
  expect(await pids()).toEqual(before);
});

test('a killed daemon stays dead until it is started, and then works', async () => {
  const name = 'hollow-nodes';
  const before = await pids();
  await cluster.wherryOk(['daemon', 'kill', name]);
  await holds(async () => expect(await pids()).toEqual({ ...before, [name]: 0 }), 1_000);
  expect(await status()).toContainEqual(expect.objectContaining({ name, pid: 0, healthy: false, leader: false }));
  expect((await cluster.wherry(['daemon', 'kill', name])).stderr).toContain(`${name} does not run`);

  await cluster.wherryOk(['daemon', 'start', name]);
  await cluster.allHealthy();
  await runsAnotherPod();
  const after = await pids();
  expect([0, before[name]]).not.toContain(after[name]);
  expect({ ...after, [name]: 0 }).toEqual({ ...before, [name]: 0 });
});

test.skipIf(onEtcd)('up starts dead daemons, resumes paused ones and leaves the rest alone', async () => {
  const before = await pids();
  await cluster.wherryOk(['daemon', 'kill', 'store-1']);
  await cluster.wherryOk(['daemon', 'pause', 'controller-manager']);
  const paused = (await status()).find(({ kind }) => kind === 'controller-manager');
  expect(paused).toMatchObject({ pid: before['controller-manager-1'], healthy: false });
  const { stdout: report } = await cluster.wherry(['doctor', '--name', cluster.name]);
  expect(report).toMatch(
    /store-1: killed by "wherry daemon kill".*\n- nodes +not checked, since the store does not run/,
  );
  await cluster.wherryOk(['up']);
  await cluster.allHealthy();
  await runsAnotherPod();
  const after = await pids();
  expect(after['store-1']).not.toBe(before['store-1']);
  expect({ ...after, 'store-1': 0 }).toEqual({ ...before, 'store-1': 0 });
});

test('a manager that is killed and started waits for its former Lease, until up releases that', async () => {
  const former = await holder();
  await cluster.wherryOk(['daemon', 'kill', 'controller-manager']);
  await cluster.wherryOk(['daemon', 'start', 'controller-manager']);
  await holds(async () => expect(await holder()).toBe(former), 1_000);
  expect((await cluster.wherry(['up'])).stderr).toContain('restarted controller-manager-1: none of its kind led');
  expect(await status()).toContainEqual(expect.objectContaining({ kind: 'controller-manager', leader: true }));
});

test('after a changed flag the new manager leads, and the other daemons stay', async () => {
  const before = await pids();
  const former = await holder();
  await cluster.wherryOk(['up', '--kube-controller-manager-arg=v=3', '--kube-apiserver-arg=v=3']);
  expect([former, undefined]).not.toContain(await holder());
  await runsAnotherPod();
  const changed = { 'apiserver-1': 0, 'controller-manager-1': 0 };
  expect({ ...(await pids()), ...changed }).toEqual({ ...before, ...changed });
});

test('pause and resume', async () => {
  await cluster.wherryOk(['daemon', 'pause', 'scheduler']);
  expect(await cluster.wherryOk(['daemon', 'list'])).toMatch(/^scheduler-1 +scheduler +\d+ +paused /m);
  await cluster.wherryOk(['daemon', 'resume', 'scheduler']);
  await runsAnotherPod();
});

test('status and up name a fault, and a daemon without a record is still listed', async () => {
  const before = await pids();
  await cluster.wherryOk(['fault', 'add', 'kill', 'local-path', '--for=1h', '--name', cluster.name]);
  rmSync(cluster.path('run/local-path.json'));
  writeFileSync(cluster.path('run/metrics-server.json'), '{');
  const { healthy, daemons, faults } = JSON.parse(await cluster.wherryOk(['status', '-o', 'json']));
  expect(Object.fromEntries(daemons.map(({ name, pid }) => [name, pid]))).toEqual({ ...before, 'local-path': 0 });
  expect({ healthy, faults }).toMatchObject({ healthy: false, faults: [{ kind: 'kill', targets: ['local-path'] }] });
  const line = `Fault ${faults[0].id} is active for another \\d+s: kill local-path`;
  expect(await cluster.wherry(['status'])).toMatchObject({ code: 2, stdout: expect.stringMatching(line) });
  expect((await cluster.wherry(['up'])).stderr).toMatch(new RegExp(`Warning: ${line}`));
  expect((await cluster.wherry(['daemon', 'start', 'local-path'])).stderr).toContain(
    `local-path stays down until fault ${faults[0].id} ends`,
  );
  await cluster.wherryOk(['fault', 'clear', '--all', '--name', cluster.name]);
  await cluster.allHealthy();
});

test('logs are JSON lines', async () => {
  const lines = (await cluster.wherryOk(['daemon', 'logs', 'apiserver', '--tail', '2'])).trim().split('\n');
  expect(lines).toHaveLength(2);
  for (const line of lines) {
    expect(JSON.parse(line)).toHaveProperty('msg');
  }
});

test.skipIf(onEtcd)('an unknown name is answered with the valid names', async () => {
  const { code, stderr } = await cluster.wherry(['daemon', 'kill', 'nonsense']);
  expect(code).toBe(1);
  expect(stderr).toContain('has no daemon "nonsense": it has store-1, apiserver-1, scheduler-1, controller-manager-1');
});

test('down keeps data, and up brings it back', async () => {
  await cluster.wherryOk(['create', 'namespace', 'kept']);
  const processes = Object.values(await pids()).map((pid) => identify(pid));
  await cluster.wherryOk(['down']);
  expect(processes.map(stateOf)).toEqual(processes.map(() => 'gone'));
  expect(await status()).toEqual([]);
  await cluster.wherryOk(['up']);
  expect(await cluster.wherryOk(['get', 'namespace', 'kept', '-o', 'name'])).toBe('namespace/kept\n');
  await runsAnotherPod();
});
