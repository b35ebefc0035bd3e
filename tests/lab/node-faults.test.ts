import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../harness/eventually.ts';
import { OwnMachine } from './own-machine.ts';

const machine = new OwnMachine();
const begin = (...words: readonly string[]) => machine.wherry('fault', 'add', ...words, '--for', '10m');
const endAll = () => machine.wherry('fault', 'clear', '--all');
const nodeIsReady = (status: string) =>
  machine.wherry('wait', 'node/node-1', `--for=condition=Ready=${status}`, '--timeout=90s');
const containers = () => machine.run('docker', 'ps', '-q', '--filter', 'label=io.kubernetes.pod.name=witness');

beforeAll(async () => {
  await machine.start();
  await machine.wherry('up', '--nodes', '1', '--profile', 'fast');
  await machine.wherry('run', 'witness', '--image', 'wherry/echo:1');
  await machine.wherry('wait', 'pod/witness', '--for=condition=Ready', '--timeout=90s');
}, 300_000);
afterAll(() => machine.remove());

test('unplug: a node is silent while its containers run on', async () => {
  const before = await containers();
  await begin('disconnect-node', 'node-1');
  await nodeIsReady('Unknown');
  expect(await containers()).toBe(before);
  await endAll();
  await nodeIsReady('True');
});

test('one pod is paused, unplugged and slowed, and then is as before', async () => {
  const [id] = /[\da-f]{64}/.exec(await machine.wherry('get', 'pod/witness', '-o', 'jsonpath={..containerID}'));
  const pid = (await machine.run('docker', 'inspect', '-f', '{{.State.Pid}}', id)).trim();
  const script = `grep -o '^State:.T' /proc/${pid}/status
    nsenter --net=/proc/${pid}/ns/net nft list ruleset | grep -o 'iifname "eth0" meta nfproto @lasting drop'
    find /sys/fs/cgroup/ -path '*${id}*' -name cpu.max -exec cat {} + -o \\
      -path '*${id}*' -name cpu.cfs_quota_us -exec cat {} +; true`;
  const state = () => machine.run('sh', '-c', script);
  const before = await state();
  await begin('pause', 'pods/default/witness');
  await begin('disconnect-node', 'pods/default/witness');
  await begin('slow-cpu', 'pods/default/witness', '--percent', '5');
  await eventually('it has all three', async () => expect(await state()).toMatch(/T\n.*drop\n5000\b/));
  await endAll();
  expect(await state()).toBe(before);
});

test('engine-dies goes as expected, and the engine has no container twice', async () => {
  const before = await containers();
  expect(before).not.toBe('');
  await machine.wherry('lab', 'run', 'engine-dies', '--cluster', machine.clusterName, '--yes');
  expect(await containers()).toBe(before);
});

test('kill-node: nothing runs until the fault ends, also on a node that was unplugged before', async () => {
  const [cable = ''] = (await begin('disconnect-node', 'node-1')).split(':');
  await begin('kill-node', 'node-1');
  expect(await containers()).toBe('');
  await machine.wherry('fault', 'clear', cable);
  await endAll();
  await eventually('the pod runs again', async () => expect(await containers()).not.toBe(''));
});

test('a disconnected node stays so across its reboot and up, and a killed one stays down', async () => {
  const linksDown = async () => (await machine.run('ip', '-o', 'link')).match(/veth.* master br-.* state DOWN/g) ?? [];
  await begin('disconnect-node', 'node-1');
  const [power = ''] = (await begin('kill-node', 'node-1')).split(':');
  await expect(machine.wherry('node', 'start', 'node-1')).rejects.toThrow(`stays down until fault ${power} ends`);
  await machine.wherry('up');
  expect(await containers()).toBe('');
  await machine.wherry('fault', 'clear', power);
  await machine.wherry('up');
  expect(await linksDown()).toHaveLength(1);
  expect(await machine.wherry('daemon', 'list')).toMatch(/^kubelet-node-1 .* running /m);
  await endAll();
  expect(await linksDown()).toEqual([]);
  await eventually('the pod runs again', async () => expect(await containers()).not.toBe(''));
});

test('a cluster that is taken down leaves no dead engine behind', async () => {
  await begin('kill', 'docker');
  await expect(containers()).rejects.toThrow('docker.sock');
  await machine.wherry('down');
  expect(await containers()).toBe('');
});

test("up names the host's firewall when it keeps nodes from the API server", async () => {
  await machine.run('iptables', '-A', 'INPUT', '-i', 'br-+', '-p', 'tcp', '--syn', '-j', 'REJECT');
  await expect(machine.wherry('up')).rejects.toThrow(
    /nodes cannot reach the API server.*Fix: .*iptables -I INPUT -s 172\.30/,
  );
});
