// The moments of steps, against the times that the same run has recorded elsewhere.
import { readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { simulate } from './simulate.ts';

async function play(cluster, steps) {
  const text = JSON.stringify({ title: 'test', cluster, steps });
  const run = await simulate(readExperiment('test', text, true), {
    seed: 1,
    profile: 'upstream',
    command: '',
    node: '',
    signal: new AbortController().signal,
    onStep: () => undefined,
    nextTurn: setImmediate,
  });
  expect(run.steps.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  const step = (name) => run.steps.find((each) => each.name === name);
  const logged = (pattern, fromMs = run.startedMs + 1) =>
    run.events.find(({ lane, text, atMs }) => atMs >= fromMs && pattern.test(`${lane}: ${text}`)).atMs;
  return { run, step, logged, moment: (name) => step(name).momentMs ?? step(name).endedMs };
}

const configMap = (name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });

test('facts, log lines, daemons and writes count at their events, also at those before the step', async () => {
  const { run, moment, logged } = await play({ kubeSchedulerArg: ['leader-elect-renew-deadline=14s'] }, [
    { clients: 2, name: 'agents', request: '/version' },
    { until: { clients: 'agents', status: 200 }, name: 'answered' },
    { until: { clients: 'agents', are: 'succeeding' }, name: 'working' },
    { stop: 'agents' },
    { wait: '1s' },
    { fault: 'kill', target: 'store', name: 'killed' },
    { until: { writes: 'stopped' }, name: 'stopped' },
    { until: { fact: 'scheduler exited' }, name: 'scheduler' },
    { until: { daemon: 'scheduler-1', state: 'gone' }, name: 'gone' },
    { until: { fact: 'controller-manager exited' }, name: 'manager' },
    { until: { event: 'leaderelection lost', logged: true }, name: 'lost' },
    { until: { fact: 'a write hung' }, name: 'hung' },
    { assert: { fact: 'scheduler exited', since: 'scheduler', seen: false } },
    { stop: 'killed', name: 'back' },
    { until: { writes: 'acknowledged' }, name: 'written' },
    { until: { fact: 'scheduler was restarted' }, name: 'restarted' },
    { until: { daemon: 'scheduler-1', state: 'running' }, name: 'running' },
    { until: { leader: 'scheduler' }, name: 'leads' },
  ]);
  const { acknowledgedMs } = run.writes;
  const [outage] = run.outages;
  const exitMs = logged(/^scheduler-1: exited by itself/);
  const managerMs = logged(/^controller-manager-1: leaderelection lost/);
  const restartMs = logged(/^scheduler-1: restarting after/);
  expect(['scheduler', 'gone', 'manager', 'lost', 'restarted', 'running'].map(moment)).toEqual([
    exitMs,
    exitMs,
    managerMs,
    managerMs,
    restartMs,
    restartMs,
  ]);
  expect(run.exits.map(({ atMs }) => atMs)).toEqual([managerMs, exitMs]);
  expect(moment('leads')).toBe(logged(/^scheduler-1: became leader/));
  expect(moment('stopped')).toBe(acknowledgedMs.findLast((atMs) => atMs < outage.toMs) + 1);
  expect(moment('back')).toBe(outage.toMs);
  expect(moment('written')).toBe(acknowledgedMs.find((atMs) => atMs > outage.toMs));
  // Each writer's next write hangs, and the first of them counts.
  expect(moment('hung') - moment('killed')).toSatisfy((ms) => ms >= 4_990 && ms <= 5_100);
  expect(moment('working') - moment('answered')).toSatisfy((ms) => ms >= 0 && ms < 50);
});

test('objects and traffic count at their events, and a command within 50 ms of a change', async () => {
  const { run, moment, step, logged } = await play({ nodes: 2 }, [
    { run: 'create deployment web --image wherry/echo:1 --replicas 2' },
    { run: 'expose deployment web --type NodePort --port 80 --target-port 8080' },
    { until: { settled: 'default' }, name: 'settled' },
    { until: { object: 'deployments/web', contains: { status: { readyReplicas: 2 } } }, name: 'counted' },
    { traffic: 'default/web', name: 'users' },
    { until: { traffic: 'users', is: 'succeeding' } },
    { fault: 'kill-node', target: 'node-2', name: 'died' },
    { until: { traffic: 'users', is: 'failing' }, name: 'failing' },
    { until: { run: 'get node node-2', matches: 'NotReady' }, name: 'printed' },
    { until: { node: 'node-2', ready: false }, name: 'noticed' },
    { until: { traffic: 'users', is: 'succeeding' }, name: 'rerouted' },
    { until: { pods: 'app=web', ready: 1 }, name: 'unready' },
    { until: { endpoints: 'default/web', count: 1 }, name: 'removed' },
  ]);
  const within = (ms) => (differenceMs) => Math.abs(differenceMs) <= ms;
  const noticedMs = logged(/node-lifecycle-controller node-2: no heartbeat/);
  for (const name of ['noticed', 'unready', 'removed']) {
    expect(moment(name) - noticedMs, name).toSatisfy(within(20));
  }
  expect(moment('printed') - noticedMs).toSatisfy(within(60));
  const readyMs = Math.max(
    ...run.spans.filter(({ good, fromMs }) => good && fromMs < moment('died')).map(({ fromMs }) => fromMs),
  );
  for (const name of ['settled', 'counted']) {
    expect(moment(name) - readyMs, name).toSatisfy(within(20));
    expect(moment(name), name).toBeLessThan(step(name).endedMs - 20);
  }
  expect(moment('failing')).toBe(Math.min(...run.traffic.failedMs.filter((atMs) => atMs >= moment('died'))));
  expect(moment('rerouted')).toBe(Math.max(...run.traffic.failedMs) + 50);
});

test("the store's leader counts at its election", async () => {
  const { moment, logged } = await play({ stores: 3 }, [
    { fault: 'kill', target: 'store-leader' },
    { until: { leader: 'store', changed: true }, name: 'elected' },
  ]);
  expect(moment('elected')).toBe(logged(/^store-\d: leader in term/));
});

test('the step after the end of a fault reaches what that has restarted', async () => {
  const { run, step, moment } = await play({}, [
    { fault: 'kill', target: 'apiserver', name: 'killed' },
    { wait: '1s' },
    { stop: 'killed', name: 'back' },
    { apply: [configMap('after-stop')] },
    { fault: 'kill', target: 'apiserver', for: '1s' },
    { wait: '1s' },
    { run: 'get configmap after-stop' },
    { fault: 'pause', target: 'store', name: 'paused' },
    { fault: 'kill', target: 'apiserver', name: 'hindered' },
    { stop: 'hindered', name: 'at-once' },
    { wait: '15s' },
    { stop: 'paused' },
    { apply: [configMap('after-both')] },
    // This outage has cost the scheduler its Lease.
    { until: { fact: 'scheduler exited' } },
    { until: { daemon: 'scheduler-1', state: 'running' } },
    { fault: 'pause', target: 'scheduler', for: '1s', name: 'short' },
    { wait: '3s' },
    { stop: 'short', name: 'expired' },
    { until: { writes: 'acknowledged' }, name: 'written' },
  ]);
  expect(moment('expired')).toBe(moment('short') + 1_000);
  expect(moment('written')).toBe(run.writes.acknowledgedMs.find((atMs) => atMs > moment('expired')));
  expect(moment('back')).toBe(run.outages[0].toMs);
  expect(step('back').endedMs).toBeGreaterThan(moment('back'));
  expect(step('at-once').endedMs).toBe(step('at-once').startedMs);
});
