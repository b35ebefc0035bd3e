import { expect, test } from 'vitest';
import { simulatedCluster } from '../cluster.ts';

/**
 * Starts two schedulers.
 * @returns also their names, and a function that reads their Lease
 */
async function start() {
  const { run } = await simulatedCluster({ nodes: 0, schedulers: 2 });
  const lease = async () =>
    JSON.parse(await run('kubectl get lease kube-scheduler -n kube-system -o jsonpath={.spec}'));
  const { holderIdentity } = await lease();
  const names = ['scheduler-1', 'scheduler-2'];
  const [leader, standby] = holderIdentity.startsWith(names[0]) ? names : names.toReversed();
  return { run, lease, leader, standby };
}

test('a healthy scheduler keeps its Lease, whatever time the standby believes it is', async () => {
  const { run, lease, leader, standby } = await start();
  await run(`wherry fault add clock ${standby} --skew 1h --for 5m && sleep 60`);
  expect(await lease()).toMatchObject({ holderIdentity: expect.stringContaining(leader), leaseTransitions: 0 });
});

test('a dead scheduler is replaced after the duration of its Lease, whatever time it believed it was', async () => {
  const { run, lease, leader, standby } = await start();
  await run(`wherry fault add clock ${leader} --skew 1h --for 5m && sleep 5`);
  await run(`wherry daemon kill ${leader} && sleep 10`);
  expect((await lease()).holderIdentity).toContain(leader);
  await run('sleep 20');
  expect((await lease()).holderIdentity).toContain(standby);
});

test('a standby waits for the whole duration, also if its clock is set forward meanwhile', async () => {
  const { run, lease, leader, standby } = await start();
  await run(`wherry daemon pause ${leader} && sleep 5`);
  await run(`wherry fault add clock ${standby} --skew 1h --for 5m && sleep 6`);
  expect((await lease()).holderIdentity).toContain(leader);
});

test('the duration is the one that the Lease names', async () => {
  const { run, lease, leader, standby } = await start();
  await run(`wherry daemon kill ${leader}`);
  await run(`kubectl patch lease kube-scheduler -n kube-system -p '{"spec":{"leaseDurationSeconds":60}}' && sleep 50`);
  expect((await lease()).holderIdentity).toContain(leader);
  await run('sleep 20');
  expect((await lease()).holderIdentity).toContain(standby);
});
