// Which pods get the node's resources, on a virtual clock.
import { seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { FakeApi } from '../testing/fake-api.ts';
import { containerOf, podOf, putPod, startTestKubelet, statusOf, until } from '../testing/test-kubelet.ts';

/** Starts a node with 2 CPUs. */
async function start(api = new FakeApi()) {
  const clock = new VirtualClock();
  const runtime = new HollowRuntime({ clock, random: seededRandom(1) });
  const test = await startTestKubelet({ runtime, api, adapters: { clock } });
  onTestFinished(async () => void (await Promise.all([test[Symbol.asyncDispose](), clock.advance(1_000)])));
  await until('the node is registered', () => api.list('nodes').length > 0);
  const advanceUntil = async (holds: () => unknown) => {
    for (let steps = 0; !holds(); steps++) {
      if (steps > 2_000) {
        throw new Error(`never came true: ${holds}`);
      }
      await clock.advance(100);
    }
  };
  const decided = async (name: string) => {
    await advanceUntil(() => statusOf(api, name).phase !== 'Pending');
    return statusOf(api, name);
  };
  return { api, runtime, directory: test.kubelet.directory, advanceUntil, decided };
}

const asks = (name: string, cpu: string, spec = {}) => ({
  name,
  annotations: { 'hollow.wherry.io/stop-time.c': '1h' },
  container: { resources: { requests: { cpu } } },
  spec: { terminationGracePeriodSeconds: 30, ...spec },
});

it.each([
  [0, { phase: 'Running' }],
  [30, { phase: 'Failed', reason: 'OutOfcpu' }],
])('a pod that needs the room of one deleted with a grace period of %i s is %j', async (graceSeconds, expected) => {
  const { api, decided } = await start();
  putPod(api, asks('a', '1500m'));
  await decided('a');
  api.delete('pods', 'default', 'a', graceSeconds);
  putPod(api, asks('b', '1500m'));
  expect(await decided('b')).toMatchObject(expected);
});

it('the name of a pod that is deleted by force belongs to its successor at once', async () => {
  const { api, decided, directory } = await start();
  putPod(api, asks('a', '100m'));
  await decided('a');
  api.delete('pods', 'default', 'a', 0);
  const { uid } = putPod(api, asks('a', '100m')).metadata;
  await decided('a');
  expect(directory.find('default', 'a').metadata.uid).toBe(uid);
  expect(directory.list().map(({ metadata }) => metadata.uid)).toEqual([uid]);
});

it('a deferred resize gets the room of a pod that is deleted by force, while that still runs', async () => {
  const { api, runtime, decided, advanceUntil } = await start();
  for (const name of ['a', 'b']) {
    putPod(api, asks(name, '1'));
  }
  for (const name of ['a', 'b']) {
    await decided(name);
  }
  const pod = podOf(api, 'a');
  const containers = [{ ...pod.spec.containers[0], resources: { requests: { cpu: '2' } } }];
  api.put('pods', { ...pod, metadata: { ...pod.metadata, generation: 2 }, spec: { ...pod.spec, containers } });
  await advanceUntil(() => statusOf(api, 'a').conditions.some(({ reason }) => reason === 'Deferred'));
  vi.spyOn(runtime, 'stopContainer').mockReturnValue(new Promise(() => undefined));
  api.delete('pods', 'default', 'b', 0);
  await advanceUntil(() => containerOf(api, 'a').allocatedResources.cpu === '2');
  expect((await runtime.list()).find(({ name }) => name === 'b')?.containers[0].phase).toBe('running');
});

it('pods that came while the kubelet was down are admitted in the order of their creation', async () => {
  const api = new FakeApi();
  for (const [name, creationTimestamp] of Object.entries({ a: '2026-01-02T00:00:00Z', b: '2026-01-01T00:00:00Z' })) {
    const pod = putPod(api, asks(name, '1500m'));
    api.put('pods', { ...pod, metadata: { ...pod.metadata, creationTimestamp } });
  }
  const { decided } = await start(api);
  expect([(await decided('a')).phase, (await decided('b')).phase]).toEqual(['Failed', 'Running']);
});

const critical = { priority: 2_000_000_000 };

it.each([
  [asks('b', '1', { ...critical, nodeSelector: { disk: 'none' } }), { reason: 'NodeAffinity' }],
  [
    asks('b', '2500m', critical),
    {
      reason: 'UnexpectedAdmissionError',
      message: expect.stringContaining('no set of running pods found to reclaim resources: [(res: cpu, q: 500), ]'),
    },
  ],
])('a critical pod that could not run anyway preempts no pod: %#', async (pod, expected) => {
  const { api, decided } = await start();
  putPod(api, asks('a', '1500m'));
  await decided('a');
  putPod(api, pod);
  expect(await decided('b')).toMatchObject(expected);
  expect(api.list('events').map(({ reason }) => reason)).not.toContain('Preempting');
});

it('the containers of a preempted pod are removed, and its status stays', async () => {
  const { api, runtime, directory, decided, advanceUntil } = await start();
  const { uid } = putPod(api, asks('a', '1500m')).metadata;
  await decided('a');
  putPod(api, asks('b', '1', critical));
  await advanceUntil(() => statusOf(api, 'b').phase === 'Running' && directory.runtimePod(uid) === undefined);
  expect((await runtime.list()).map(({ name }) => name)).toEqual(['b']);
  expect(containerOf(api, 'a').state.terminated.exitCode).toBe(137);
});
