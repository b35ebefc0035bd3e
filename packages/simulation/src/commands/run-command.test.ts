import { beforeAll, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { runCommand } from './run-command.ts';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, schedulers: 2, nodes: 1 });
const wherry = (line) => cluster.run(runCommand(cluster, line.split(' '), new AbortController().signal));
const leaders = async () => (await cluster.members()).filter(({ leader }) => leader).map(({ name }) => name);

beforeAll(() => cluster.run(cluster.up()));

it("runs kubectl's commands, and lets time pass only while they wait for the cluster", async () => {
  const fromMs = cluster.world.clock.now();
  expect((await wherry('create deployment web --image wherry/echo:1')).stdout).toBe('deployment.apps/web created\n');
  expect(cluster.world.clock.now() - fromMs).toBeLessThan(20);
  expect((await wherry('rollout status deployment/web')).stdout).toContain('successfully rolled out');
  expect((await wherry('wait --for=delete deployment/web --timeout=2m')).code).toBe(1);
  expect(cluster.world.clock.now() - fromMs).toBeGreaterThan(120_000);
});

it.each([
  ['get pod missing', 'Error from server (NotFound): pods "missing" not found'],
  ['auth can-i get pods --as alice --as-group a --as-group b', 'no'],
  ['get pods --kubeconfig other', '--kubeconfig cannot be used inside a simulated cluster'],
  ['get pods --colour', "unknown option '--colour'"],
  ['pki renew apiserver', 'A simulated cluster has no command "pki"'],
  ['daemon kill scheduler', 'There is no daemon "scheduler"'],
  ['fault add slow-disk apiserver --delay 1s', 'apiserver-1 has no disk to break'],
  ['fault add kill docker', 'a simulated node has no Docker engine'],
])('fails "%s" without changing the exit code of this process', async (line, text) => {
  const { code, output } = await wherry(line);
  expect([code, process.exitCode ?? 0, cluster.faults.active.size]).toEqual([1, 0, 0]);
  expect(output).toContain(text);
});

it('ends a fault when its virtual time is over', async () => {
  const before = (await leaders()).find((name) => name.startsWith('scheduler'));
  await wherry('fault add kill scheduler-leader --for 1m');
  await cluster.advance(30_000);
  expect(await wherry('status')).toMatchObject({ code: 2, stdout: expect.stringMatching(`${before} .* gone`) });
  expect(await leaders()).toContain(before === 'scheduler-1' ? 'scheduler-2' : 'scheduler-1');
  await cluster.advance(31_000);
  expect((await wherry('status')).code).toBe(0);
});

it('reports a daemon that has just been started as unhealthy', async () => {
  cluster.process('apiserver').kill();
  cluster.process('apiserver').start();
  expect((await wherry('status')).stdout).toMatch(/apiserver-1 .* unhealthy/);
  await cluster.run(cluster.untilReady());
});

it('keeps what was acknowledged through a power loss', async () => {
  await wherry('create configmap kept');
  await wherry('fault add power-loss store');
  expect((await wherry('get configmap kept --request-timeout 5s')).code).toBe(1);
  await wherry('fault clear --all');
  expect((await wherry('get configmap kept -o name')).stdout).toBe('configmap/kept\n');
});

it('restarts daemons with new flags, and returns to the old ones if they do not start', async () => {
  const flag = '--default-not-ready-toleration-seconds=7';
  expect((await wherry(`up --kube-apiserver-arg ${flag.slice(2)}`)).code).toBe(0);
  expect((await wherry('up --kube-apiserver-arg no-such-flag=1')).stderr).toContain('no-such-flag');
  expect(cluster.settings.args).toEqual({ apiserver: [flag] });
  await wherry('run tolerant --image wherry/echo:1');
  expect((await wherry('get pod tolerant -o jsonpath={.spec.tolerations[*].tolerationSeconds}')).stdout).toBe('7 300');
});
