import { ApiClient } from '@wherry/client';
import { seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { FakeApi } from '../testing/fake-api.ts';
import { containerOf, isReady, podOf, putPod, statusOf } from '../testing/test-kubelet.ts';
import { startVirtualNode } from '../testing/virtual-node.ts';
import { hollowAdapters } from './adapters.ts';
import { HollowRuntime } from './runtime/hollow-runtime.ts';
import { RuntimeWithoutEngine, withNotRunEvents } from './without-engine.ts';

function startNode() {
  const api = new FakeApi();
  const clock = new VirtualClock();
  const runtime = new RuntimeWithoutEngine({ clock, random: seededRandom(1) });
  const { startServices } = hollowAdapters(runtime, { client: new ApiClient(api), clock });
  const adapters = { startServices: withNotRunEvents(startServices) };
  return startVirtualNode({ api, clock, runtime, adapters, ageMs: 2_000 });
}

const init = { name: 'init', image: 'x:1' };
const notRunEvents = (api) =>
  api
    .list('events')
    .filter(({ reason }) => reason === 'NotRun')
    .map(({ type, count }) => ({ type, count }));

test.each([
  ['a pod that is never restarted', { restartPolicy: 'Never' }, 'Pending'],
  ['a pod that is restarted after a failure', { restartPolicy: 'OnFailure' }, 'Pending'],
  ['a pod with an init container', { initContainers: [init] }, 'Pending'],
  ['a pod with a sidecar', { initContainers: [{ ...init, restartPolicy: 'Always' }] }, 'Running'],
  ["a Deployment's pod", {}, 'Running'],
])('%s with %j stays %s, and has one event', async (_, spec, phase) => {
  const { api, pass } = await startNode();
  putPod(api, { name: 'a', spec });
  await pass(40_000);
  expect(statusOf(api, 'a').phase).toBe(phase);
  expect(isReady(api, 'a')).toBe(phase === 'Running');
  expect(notRunEvents(api)).toEqual([{ type: 'Warning', count: 1 }]);
});

test('a pod that is deleted does not end as Succeeded', async () => {
  const { api, secondsUntil } = await startNode();
  putPod(api, { name: 'a' });
  await secondsUntil(() => isReady(api, 'a'));
  api.delete('pods', 'default', 'a');
  let last = statusOf(api, 'a');
  await secondsUntil(() => {
    last = podOf(api, 'a')?.status ?? last;
    return podOf(api, 'a') === undefined;
  });
  expect(last.phase).toBe('Failed');
  expect(last.containerStatuses[0].state.terminated).toMatchObject({ exitCode: 143, reason: 'NotRun' });
});

test('a kubelet with an engine takes over the Node, and runs its pods', async () => {
  const { api, clock, pass, stop } = await startNode();
  putPod(api, { name: 'web' });
  putPod(api, { name: 'job', spec: { restartPolicy: 'Never', initContainers: [init] } });
  await pass(5_000);
  expect(containerOf(api, 'web').containerID).toMatch(/^hollow:/);
  await stop();

  // A real engine knows nothing of the containers in the pods' statuses.
  const engine = Object.defineProperties(new HollowRuntime({ clock, random: seededRandom(2) }), {
    name: { value: 'docker' },
    version: { value: async () => 'docker://29' },
    follow: { value: undefined },
  });
  await startVirtualNode({ api, clock, runtime: engine, ageMs: 10_000 });
  expect(api.get('nodes', '', 'n1').status.nodeInfo.containerRuntimeVersion).toBe('docker://29');
  expect(containerOf(api, 'web')).toMatchObject({ containerID: expect.stringMatching(/^docker:/), ready: true });
  expect(statusOf(api, 'job').initContainerStatuses).toMatchObject([
    { containerID: expect.stringMatching(/^docker:/), started: true, restartCount: 0 },
  ]);
});
