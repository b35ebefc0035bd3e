// What lesson 14 and the experiment machine-cut-off show in the simulation, on the official programs.
import { expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { SLOW, TestMachines } from './test-machines.ts';

const READYZ = 'curl --silent --insecure --max-time 20 https://127.0.0.1:6443/readyz';
const MANAGER_LOGS = 'cat /var/log/pods/kube-system_kube-controller-manager-*/*/*.log';

test('a control plane machine that is cut off from the other two fails as a whole', async () => {
  const cluster = new TestMachines('machines-cut-off');
  onTestFinished(() => cluster.remove());
  await cluster.create('--control-planes 3 --nodes 0 --official all');
  await cluster.healthy();
  const leader = async () => {
    const lease = await cluster.wherry('get lease kube-controller-manager -n kube-system -o json --request-timeout 5s');
    return JSON.parse(lease).spec.holderIdentity.split('_')[0];
  };
  const machine = await leader();
  expect(await cluster.on(machine, MANAGER_LOGS)).not.toContain('leaderelection lost');

  await cluster.wherry('fault add cut controller-manager-leader store --for 20m');
  const prints = (script, text) => async () => expect(await cluster.on(machine, script)).toContain(text);
  await eventually('its API server is not ready', prints(READYZ, '[-]etcd failed'), SLOW);
  await eventually('its controller-manager exits', prints(MANAGER_LOGS, 'leaderelection lost'), SLOW);
  await eventually('another machine leads', async () => expect(await leader()).not.toBe(machine), SLOW);
  const write = () => cluster.wherry('label namespace default written=yes --overwrite --request-timeout 10s');
  await eventually('a new client can write', write, SLOW);

  await cluster.wherry('fault clear --all');
  await cluster.healthy();
  expect(await cluster.on(machine, READYZ)).toBe('ok');
});
