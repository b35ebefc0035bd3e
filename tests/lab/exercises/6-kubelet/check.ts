import { expect, test } from 'vitest';
import { pod, simulatedCluster } from '../cluster.ts';

/** Starts a pod whose two init containers take 20 s each. */
async function start() {
  const { run, apply } = await simulatedCluster({ nodes: 1 });
  const annotations = { 'hollow.wherry.io/run-time.first': '20s', 'hollow.wherry.io/run-time.second': '20s' };
  const initContainers = ['first', 'second'].map((name) => ({ name, image: 'prepare:1' }));
  await apply(pod('web', { initContainers }, { annotations }));
  await run('kubectl wait pod/web --for condition=Ready --timeout 1m');
  return { run, status: async () => JSON.parse(await run('kubectl get pod web -o jsonpath={.status}')) };
}

test('after a reboot, the application starts only when the init containers have run again', async () => {
  const { run, status } = await start();
  await run('wherry fault add kill-node node-1 --for 10s && sleep 90');
  const { initContainerStatuses, containerStatuses } = await status();
  const story = [...initContainerStatuses, ...containerStatuses].flatMap(({ name, state }) => {
    const { startedAt, finishedAt } = state.running ?? state.terminated;
    return [[startedAt, `${name} starts`], ...(finishedAt ? [[finishedAt, `${name} ends`]] : [])];
  });
  const inOrder = story.toSorted(([a], [b]) => a.localeCompare(b, 'en')).map(([, what]) => what);
  expect(inOrder).toEqual(['first starts', 'first ends', 'second starts', 'second ends', 'main starts']);
});

test('after a restart of the kubelet alone, nothing runs again', async () => {
  const { run, status } = await start();
  const before = await status();
  await run('wherry daemon kill kubelet-node-1 && wherry daemon start kubelet-node-1 && sleep 60');
  expect(await status()).toEqual(before);
});
