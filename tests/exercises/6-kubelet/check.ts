import { expect, test } from 'vitest';
import { pod, simulatedCluster } from '../cluster.ts';

/** Starts a pod whose init container takes 20 s. @returns also a function that gives the pod's status */
async function start() {
  const { run, apply } = await simulatedCluster({ nodes: 1 });
  const annotations = { 'hollow.wherry.io/run-time.prepare': '20s' };
  await apply(pod('web', { initContainers: [{ name: 'prepare', image: 'prepare:1' }] }, { annotations }));
  await run('kubectl wait pod/web --for condition=Ready --timeout 1m');
  return { run, status: async () => JSON.parse(await run('kubectl get pod web -o jsonpath={.status}')) };
}

test('after a reboot, the application starts only when the init container has run again', async () => {
  const { run, status } = await start();
  await run('wherry fault add kill-node node-1 --for 10s && sleep 60');
  const { initContainerStatuses, containerStatuses } = await status();
  const [prepare, main] = [initContainerStatuses[0], containerStatuses[0]];
  expect([prepare.restartCount, main.restartCount]).toEqual([1, 1]);
  expect(Date.parse(main.state.running.startedAt)).toBeGreaterThanOrEqual(
    Date.parse(prepare.state.terminated.finishedAt),
  );
});

test('after a restart of the kubelet alone, nothing runs again', async () => {
  const { run, status } = await start();
  const before = await status();
  await run('wherry daemon kill kubelet-node-1 && wherry daemon start kubelet-node-1 && sleep 60');
  expect(await status()).toEqual(before);
});
