import { readExperiment } from '@wherry/lab';
import { beforeAll, expect, test } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { playOn } from './simulate.ts';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1 });
const options = {
  seed: 1,
  profile: 'upstream',
  command: '',
  node: '',
  onStep() {},
  signal: new AbortController().signal,
};
const play = (steps) => cluster.run(playOn(cluster, readExperiment('test', `title: test\nsteps:${steps}`), options));
const problemsOf = ({ steps }) => steps.flatMap(({ problem }) => problem ?? []);

beforeAll(() => cluster.run(cluster.up()));

test('a fault that hit nothing fails its run, whoever began it, unless its step is optional', async () => {
  const result = await play(`
  - { fault: refuse-requests, target: serviceaccount/kube-system/replicaset-controler }
  - { fault: refuse-requests, target: user/nobody, optional: true }
  - run: fault add lag-watch agent/absent --delay 1s --for 1s
  - run: fault add slow-disk store --delay 1ms
  - wait: 2s
  - run: fault clear --all
  - wait: 1s`);
  expect(problemsOf(result)).toEqual([
    'it hit nothing: it looked for a request of the user "system:serviceaccount:kube-system:replicaset-controler"',
    'it hit nothing: it looked for a watch of a client whose User-Agent contains "absent"',
  ]);
  expect(result).toMatchObject({ held: false, verdict: 'failed' });
  const told = result.faults.map(({ hits, unit, fromMs, toMs }) => [
    hits > 0,
    unit,
    Math.floor((toMs - fromMs) / 1000),
  ]);
  expect(told).toEqual([
    [false, 'request', 2],
    [false, 'request', 2],
    [false, 'watch', 1],
    [true, 'sync', 2],
  ]);
  expect(result.outages.map(({ what }) => what)).toEqual(result.faults.map(({ what }) => what));
});

test('the end of one fault undoes no other', async () => {
  const { faults, world } = cluster;
  const begin = (kind, target) => cluster.run(faults.begin({ kind, targets: [target], forMs: 600_000 }));
  const end = ({ id }) => cluster.run(faults.end(id));
  const state = () => [
    cluster.process('kubelet').state,
    cluster.process('proxy').state,
    world.network.isReachable('node-1'),
  ];
  const paused = await begin('pause', 'proxy');
  const killed = await begin('kill', 'kubelet');
  const unplugged = await begin('disconnect-node', 'node-1');
  const nodeKills = [await begin('kill-node', 'node-1'), await begin('kill-node', 'node-1')];
  await end(nodeKills[0]);
  expect(state()).toEqual(['gone', 'gone', false]);
  await end(nodeKills[1]);
  expect(state()).toEqual(['gone', 'paused', false]);
  for (const fault of [paused, killed, unplugged]) {
    await end(fault);
  }
  expect(state()).toEqual(['running', 'running', true]);
});

test('up refuses at once while a fault keeps the API down, and down ends that fault', async () => {
  const { id } = await cluster.run(cluster.faults.begin({ kind: 'kill', targets: ['store'], forMs: 600_000 }));
  await expect(cluster.run(cluster.up())).rejects.toThrow(`store-1 stays down until fault ${id} ends`);
  await cluster.run(cluster.down());
  await cluster.run(cluster.up());
  expect(cluster.faults.inForce).toEqual([]);
});

test('a killed node comes back with another boot ID, and without what its volumes had in memory', async () => {
  const volumes = [
    { name: 'memory', emptyDir: { medium: 'Memory' } },
    { name: 'disk', emptyDir: {} },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  const containers = [{ name: 'c', image: 'busybox', command: ['sleep', '3600'], volumeMounts }];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'kept' }, spec: { containers, volumes } };
  const result = await play(`
  - apply: [${JSON.stringify(pod)}]
  - until: { run: exec kept -- touch /memory/a /disk/b, matches: '^$' }
  - { fault: kill-node, target: node-1, for: 1s }
  - wait: 2s
  - until: { run: exec kept -- ls /disk, matches: '^b' }
  - { run: exec kept -- ls /memory/a, fails: true, matches: No such file }
  - until: { run: get events, matches: 'Node node-1 has been rebooted' }`);
  expect(problemsOf(result)).toEqual([]);
});
