// A kubelet without mitigations, on a virtual clock.
import { rfc3339 } from '@wherry/formats';
import { expect, test } from 'vitest';
import { hollowVolumes } from '../hollow/adapters.ts';
import { FakeApi } from '../testing/fake-api.ts';
import { containerOf, isReady, podOf, putPod, statusOf } from '../testing/test-kubelet.ts';
import { startVirtualNode } from '../testing/virtual-node.ts';

const hollow = (settings) =>
  Object.fromEntries(Object.entries(settings).map(([name, value]) => [`hollow.wherry.io/${name}`, value]));
const probe = (fields = {}) => ({ tcpSocket: { port: 80 }, ...fields });
const withVolume = {
  spec: { volumes: [{ name: 'v' }] },
  container: { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
};

/** The PLEG lists at whole seconds, and the node is ready 100 ms after one. */
const startNode = ({ mitigations = [], ...options } = {}) =>
  startVirtualNode({ ...options, adapters: { mitigations: new Set(mitigations) } });

const bothModes = (upstream, prompt) => [
  { mitigations: [], seconds: upstream },
  { mitigations: ['prompt-kubelet'], seconds: prompt },
];

test.each(bothModes(3, 2))(
  'a pod that ran for 1 s has succeeded after $seconds s',
  async ({ mitigations, seconds }) => {
    const { api, secondsUntil } = await startNode({ mitigations });
    putPod(api, { name: 'a', spec: { restartPolicy: 'Never' }, annotations: hollow({ 'run-time': '1s' }) });
    expect(await secondsUntil(() => statusOf(api, 'a').phase === 'Succeeded')).toBe(seconds);
  },
);

test.each(bothModes(1, 0))('a pod that exits at SIGTERM is gone after $seconds s', async ({ mitigations, seconds }) => {
  const { api, pass, secondsUntil } = await startNode({ mitigations });
  putPod(api, { name: 'a' });
  await pass(5_000);
  api.delete('pods', 'default', 'a', 30);
  expect(await secondsUntil(() => podOf(api, 'a') === undefined)).toBe(seconds);
});

test.each(bothModes(30, 20))(
  'liveness probes restart a container after $seconds s',
  async ({ mitigations, seconds }) => {
    const { api, secondsUntil } = await startNode({ mitigations });
    putPod(api, { name: 'a', container: { livenessProbe: probe() }, annotations: hollow({ 'unhealthy-after': '0s' }) });
    expect(await secondsUntil(() => containerOf(api, 'a')?.restartCount === 1)).toBe(seconds);
  },
);

test.each([
  ['a sync runs the probe', { readinessProbe: probe() }, '0s', 0],
  ['the last sync starts the period again', { readinessProbe: probe() }, '3s', 11],
  ['the initial delay ends between two ticks', { readinessProbe: probe({ initialDelaySeconds: 15 }) }, '0s', 21],
  ['the startup probe waits for its tick', { startupProbe: probe(), readinessProbe: probe() }, '0s', 10],
])('readiness: %s', async (_, container, readyAfter, seconds) => {
  const { api, secondsUntil } = await startNode();
  putPod(api, { name: 'a', container, annotations: hollow({ 'ready-after': readyAfter }) });
  expect(await secondsUntil(() => isReady(api, 'a'))).toBe(seconds);
});

test.each([
  ['spreads the first probes of the pods that it has found', -5_000, [false, true]],
  ['spreads those of new pods too', 2_000, [false, true]],
])('a kubelet that is younger than the period %s', async (_, sinceStartMs, readiness) => {
  const { api, clock, pass } = await startNode({ ageMs: 2_000 });
  const creationTimestamp = rfc3339(clock.now() - 2_000 + sinceStartMs);
  const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  for (const name of names) {
    const pod = putPod(new FakeApi(), { name, container: { readinessProbe: probe({ periodSeconds: 30 }) } });
    api.put('pods', { ...pod, metadata: { ...pod.metadata, creationTimestamp } });
  }
  await pass(15_000);
  expect(new Set(names.map((name) => isReady(api, name)))).toEqual(new Set(readiness));
});

test('a container is restarted in place, and after its second exit the kubelet backs off', async () => {
  const { api, runtime, secondsUntil } = await startNode();
  const exit = async (code) => runtime.exit((await runtime.list())[0].containers[0].id, code);
  putPod(api, { name: 'a' });
  await secondsUntil(() => isReady(api, 'a'));
  await exit(3);
  await secondsUntil(() => containerOf(api, 'a').restartCount === 1 && isReady(api, 'a'));
  await exit(4);
  await secondsUntil(() => containerOf(api, 'a').state.terminated !== undefined);
  // Only the next sync reports the back-off, and a change of the pod causes one.
  const pod = podOf(api, 'a');
  api.put('pods', { ...pod, metadata: { ...pod.metadata, labels: { changed: 'yes' } } });
  await secondsUntil(() => containerOf(api, 'a').state.waiting?.reason === 'CrashLoopBackOff');
  const { state, lastState } = containerOf(api, 'a');
  expect(state.waiting.message).toMatch(/^back-off 10s restarting failed container=c pod=a_default\(.*\)$/);
  expect(lastState.terminated).toMatchObject({ exitCode: 4, reason: 'Error' });
  expect(statusOf(api, 'a').phase).toBe('Running');
});

test('a back-off of 20 s ends up to half as much later, and the status says Error until then', async () => {
  const { api, secondsUntil } = await startNode();
  putPod(api, { name: 'a', annotations: hollow({ 'run-time': '2s', 'exit-code': '1' }) });
  await secondsUntil(() => containerOf(api, 'a')?.restartCount === 2);
  await secondsUntil(() => containerOf(api, 'a').state.terminated !== undefined);
  const seconds = await secondsUntil(() => containerOf(api, 'a').state.terminated === undefined);
  expect([seconds >= 19 && seconds <= 31, await secondsUntil(() => containerOf(api, 'a').restartCount === 3)]).toEqual([
    true,
    0,
  ]);
});

test('a restarted kubelet has forgotten the back-off', async () => {
  const { api, clock, runtime, secondsUntil, stop } = await startNode();
  putPod(api, { name: 'a', annotations: hollow({ 'run-time': '2s', 'exit-code': '1' }) });
  await secondsUntil(() => containerOf(api, 'a')?.restartCount === 2);
  await secondsUntil(() => containerOf(api, 'a').state.terminated !== undefined);
  await stop();
  // The first kubelet would have waited for 20 s.
  await startNode({ api, clock, runtime, ageMs: 2_000 });
  expect(containerOf(api, 'a').restartCount).toBe(3);
});

test('the periodic sync has jitter', async () => {
  const syncedMs = [];
  const setUp = (pod) => {
    syncedMs.push(node.clock.monotonicMs());
    return hollowVolumes.setUp(pod);
  };
  const node = await startNode({ services: { resyncMs: 10_000, volumes: { ...hollowVolumes, setUp } } });
  putPod(node.api, { name: 'a' });
  await node.pass(100_000);
  const periodic = syncedMs.slice(2);
  const gapsMs = periodic.slice(1).map((atMs, index) => atMs - periodic[index]);
  expect(gapsMs.filter((ms) => ms < 10_000 || ms > 16_000)).toEqual([]);
  expect(new Set(gapsMs).size).toBeGreaterThan(2);
});

test('a change of the pod does not end the back-off of a volume', async () => {
  const triedMs = [];
  const setUp = async () => {
    triedMs.push(node.clock.monotonicMs());
    return { ready: new Map(), failures: [new Error('configmap "c" not found')] };
  };
  const node = await startNode({ services: { volumes: { ...hollowVolumes, setUp } } });
  putPod(node.api, { name: 'a', ...withVolume });
  await node.pass(5_000);
  const pod = podOf(node.api, 'a');
  node.api.put('pods', { ...pod, metadata: { ...pod.metadata, labels: { changed: 'yes' } } });
  await node.pass(5_000);
  expect(triedMs.map((atMs) => atMs - triedMs[0])).toEqual([0, 500, 1_500, 3_500, 7_500]);
});

// The attempts are at 63.5 s and 127.5 s. The sync fails at 123 s, and the next comes 10 to 15 s later.
test.each([
  [60_000, 64, 65],
  [100_000, 133, 139],
])('a pod whose volume can be mounted after %i ms starts after %i to %i s', async (lateMs, least, most) => {
  const setUp = async (pod) =>
    node.clock.monotonicMs() < mountableMs
      ? { ready: new Map(), failures: [new Error('configmap "c" not found')] }
      : hollowVolumes.setUp(pod);
  const node = await startNode({ services: { volumes: { ...hollowVolumes, setUp } } });
  const mountableMs = node.clock.monotonicMs() + lateMs;
  putPod(node.api, { name: 'a', ...withVolume });
  const seconds = await node.secondsUntil(() => isReady(node.api, 'a'));
  expect(seconds).toBeGreaterThanOrEqual(least);
  expect(seconds).toBeLessThanOrEqual(most);
});

test('a pod with a volume starts 300 ms later', async () => {
  const { api, pass } = await startNode({ ageMs: 20_800 });
  putPod(api, { name: 'plain' });
  putPod(api, { name: 'mounting', ...withVolume });
  await pass(200);
  expect([isReady(api, 'plain'), isReady(api, 'mounting')]).toEqual([true, false]);
  await pass(300);
  expect(isReady(api, 'mounting')).toBe(true);
});

test('a kubelet reads its pods a second after its start', async () => {
  const { api, pass } = await startNode({ ageMs: 0 });
  putPod(api, { name: 'a' });
  await pass(900);
  expect(statusOf(api, 'a').startTime).toBeUndefined();
  await pass(200);
  expect(statusOf(api, 'a').startTime).toBeDefined();
});

test('a change of the pod runs the probe of a container that is not ready', async () => {
  const { api, clock, pass, secondsUntil } = await startNode({ ageMs: 60_100 });
  const container = { readinessProbe: probe({ periodSeconds: 60 }) };
  const pod = putPod(new FakeApi(), { name: 'a', container, annotations: hollow({ 'ready-after': '10s' }) });
  api.put('pods', { ...pod, metadata: { ...pod.metadata, creationTimestamp: rfc3339(clock.now()) } });
  await pass(20_000);
  expect(isReady(api, 'a')).toBe(false);
  const running = podOf(api, 'a');
  api.put('pods', { ...running, metadata: { ...running.metadata, labels: { changed: 'yes' } } });
  expect(await secondsUntil(() => isReady(api, 'a'))).toBe(0);
});
