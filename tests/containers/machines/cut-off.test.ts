// What lesson 14 and the experiment machine-cut-off show in the simulation, on the official programs.
import { expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { SLOW, TestMachines } from './test-machines.ts';

const READYZ = 'curl --silent --insecure --max-time 20 https://127.0.0.1:6443/readyz';
const GET_LEASE = 'get lease kube-controller-manager -n kube-system -o json --request-timeout 5s';
const MANAGER_LOGS = 'cat /var/log/pods/kube-system_kube-controller-manager-*/*/*.log';

test('a control plane machine that is cut off from the other two fails as a whole', async () => {
  const cluster = new TestMachines('machines-cut-off');
  onTestFinished(() => cluster.remove());
  await cluster.create('--control-planes 3 --nodes 0 --official all');
  await cluster.healthy();
  const lease = async () => JSON.parse(await cluster.wherry(GET_LEASE)).spec;
  const leader = async () => (await lease()).holderIdentity.split('_')[0];
  // On a busy host a manager can lose its lease while the others join. The Lease still names it for a while.
  const healthyAt = new Date().toISOString();
  const isRenewed = async () => expect(Date.parse((await lease()).renewTime)).toBeGreaterThan(Date.parse(healthyAt));
  await eventually('a manager renews the lease', isRenewed, SLOW);
  const machine = await leader();
  // Each line begins with its time.
  const managerLogs = `${MANAGER_LOGS} | awk '$1 > "${healthyAt}"'`;

  await cluster.wherry('fault add partition controller-manager-leader store --for 20m');
  const prints = (script, text) => async () => expect(await cluster.on(machine, script)).toContain(text);
  await eventually('its API server is not ready', prints(READYZ, '[-]etcd failed'), SLOW);
  await eventually('its controller-manager exits', prints(managerLogs, 'leaderelection lost'), SLOW);
  await eventually('another machine leads', async () => expect(await leader()).not.toBe(machine), SLOW);
  const write = () => cluster.wherry('label namespace default written=yes --overwrite --request-timeout 10s');
  await eventually('a new client can write', write, SLOW);

  await cluster.wherry('fault clear --all');
  await cluster.healthy();
  expect(await cluster.on(machine, READYZ)).toBe('ok');
});
