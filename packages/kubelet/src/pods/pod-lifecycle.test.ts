// Hooks, restarts and the end of a pod, on a virtual clock.
import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { hollowVolumes } from '../hollow/adapters.ts';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import {
  containerOf,
  podOf,
  putPod,
  startTestKubelet,
  statusOf,
  type TestPodOptions,
} from '../testing/test-kubelet.ts';
import { setUpFailure } from '../volumes/payloads.ts';
import { AttachLimitExceeded } from '../volumes/plan/volume-payload.ts';

async function run(options: Omit<TestPodOptions, 'name'>, logger = silentLogger) {
  const clock = new VirtualClock();
  const runtime = new HollowRuntime({ clock, random: seededRandom(1) });
  const kubelet = await startTestKubelet({ runtime, logger, adapters: { clock } });
  onTestFinished(async () => void (await Promise.all([kubelet[Symbol.asyncDispose](), clock.advance(1_000)])));
  const { api } = kubelet;
  /** Hook commands and signals, with their times. */
  const calls: [what: string, atMs: number][] = [];
  const stop = runtime.stopContainer.bind(runtime);
  vi.spyOn(runtime, 'exec').mockImplementation(async (_id, command = []) => {
    calls.push([command.join(' '), clock.monotonicMs()]);
    return { exitCode: command[0] === 'false' ? 3 : 0, output: '' };
  });
  vi.spyOn(runtime, 'stopContainer').mockImplementation(async (id, graceMs) => {
    const name = (await runtime.list())[0]?.containers.find((one) => one.id === id)?.name;
    calls.push([`${graceMs === 0 ? 'kill' : 'stop'} ${name}`, clock.monotonicMs()]);
    return stop(id, graceMs);
  });
  const advanceUntil = async (holds: () => unknown) => {
    for (let steps = 0; !holds(); steps++) {
      if (steps > 2_000) {
        throw new Error(`never came true: ${holds}`);
      }
      await clock.advance(100);
    }
  };
  const timeline = () => calls.map(([what, atMs]) => `${Math.round((atMs - (calls[0]?.[1] ?? 0)) / 1000)}s ${what}`);
  const reasons = () => api.list('events').map(({ reason }) => reason);
  putPod(api, { name: 'a', ...options });
  return { api, clock, runtime, kubelet, advanceUntil, timeline, reasons };
}

const preStop = (name: string) => ({ preStop: { exec: { command: ['preStop', name] } } });
const sidecar = (name: string) => ({ name, image: 'x:1', restartPolicy: 'Always', lifecycle: preStop(name) });

it.each([
  ['after the containers started after them', '5s', ['0s stop c', '5s stop second', '5s stop first']],
  ['together when the grace period is over', '60s', ['0s stop c', '20s stop second', '20s stop first']],
])('sidecars get their preStop hooks at once, and SIGTERM %s', async (_, stopTime, stops) => {
  const { api, advanceUntil, timeline } = await run({
    annotations: { 'hollow.wherry.io/stop-time.c': stopTime },
    spec: { terminationGracePeriodSeconds: 20, initContainers: [sidecar('first'), sidecar('second')] },
  });
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  api.delete('pods', 'default', 'a');
  await advanceUntil(() => podOf(api, 'a') === undefined);
  expect(timeline()).toEqual(['0s preStop second', '0s preStop first', ...stops]);
});

it('a container whose postStart hook fails gets its preStop hook', async () => {
  const lifecycle = { postStart: { exec: { command: ['false'] } }, ...preStop('c') };
  const { api, advanceUntil, timeline } = await run({ spec: { restartPolicy: 'Never' }, container: { lifecycle } });
  await advanceUntil(() => containerOf(api, 'a')?.state?.terminated);
  expect(timeline()).toEqual(['0s false', '0s preStop c', '0s stop c']);
});

it('a pod with a sidecar completes without a SandboxChanged event', async () => {
  const { api, advanceUntil, reasons } = await run({
    annotations: { 'hollow.wherry.io/run-time.c': '1s', 'hollow.wherry.io/run-time.s': '1h' },
    spec: { restartPolicy: 'Never', initContainers: [sidecar('s')] },
  });
  await advanceUntil(() => statusOf(api, 'a').phase === 'Succeeded' && reasons().includes('Killing'));
  expect(reasons()).not.toContain('SandboxChanged');
});

it('back-off after a failed liveness probe counts from the end of the run before', async () => {
  const { api, advanceUntil, timeline } = await run({
    annotations: { 'hollow.wherry.io/unhealthy-after': '15s' },
    container: { livenessProbe: { exec: { command: ['x'] }, periodSeconds: 1, failureThreshold: 1 } },
  });
  await advanceUntil(() => containerOf(api, 'a')?.state?.waiting?.reason === 'CrashLoopBackOff');
  // Runs of 16 s, until the probe's next tick, outlast the back-off of 10 s, not that of 20 s.
  expect(timeline()).toEqual(['0s stop c', '16s stop c', '32s stop c', '48s stop c']);
  expect(containerOf(api, 'a')?.state?.waiting?.message).toMatch(/^back-off 20s /);
});

it('a pod that terminates gets no more liveness probes', async () => {
  const { api, advanceUntil, reasons } = await run({
    annotations: { 'hollow.wherry.io/unhealthy-after': '10s', 'hollow.wherry.io/stop-time': '20s' },
    spec: { terminationGracePeriodSeconds: 30 },
    container: { livenessProbe: { exec: { command: ['x'] }, periodSeconds: 1 } },
  });
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  api.delete('pods', 'default', 'a');
  await advanceUntil(() => podOf(api, 'a') === undefined);
  expect(reasons()).toContain('Killing');
  expect(reasons()).not.toContain('Unhealthy');
});

it('a resize ends a crash back-off', async () => {
  const asks = (memory: string) => ({ resources: { requests: { memory } } });
  const { api, clock, advanceUntil } = await run({
    annotations: { 'hollow.wherry.io/run-time': '1s' },
    container: asks('10Mi'),
  });
  await advanceUntil(() => containerOf(api, 'a')?.state?.waiting?.message?.startsWith('back-off 40s'));
  const pod = podOf(api, 'a');
  const containers = pod?.spec?.containers.map((one) => ({ ...one, ...asks('20Mi') }));
  api.put('pods', { ...pod, metadata: { ...pod?.metadata, generation: 2 }, spec: { ...pod?.spec, containers } });
  const resizedAtMs = clock.monotonicMs();
  await advanceUntil(() => containerOf(api, 'a')?.restartCount === 4);
  expect(clock.monotonicMs() - resizedAtMs).toBeLessThan(5_000);
});

it('a sidecar in back-off does not hold up the restart of other containers', async () => {
  const { api, clock, runtime, advanceUntil } = await run({
    annotations: { 'hollow.wherry.io/run-time.s': '1s' },
    spec: { initContainers: [sidecar('s')] },
  });
  const sidecarWait = () => statusOf(api, 'a').initContainerStatuses?.[0]?.state?.waiting?.message;
  await advanceUntil(() => sidecarWait()?.startsWith('back-off 40s'));
  runtime.exit(containerOf(api, 'a')?.containerID?.replace('hollow://', '') ?? '', 1);
  await clock.advance(2_000);
  expect(containerOf(api, 'a')).toMatchObject({ restartCount: 1, ready: true });
});

it('all init containers run again in a new sandbox, before the others', async () => {
  const { api, runtime, advanceUntil } = await run({
    annotations: { 'hollow.wherry.io/run-time.i': '2s', 'hollow.wherry.io/run-time.j': '2s' },
    spec: { initContainers: ['i', 'j'].map((name) => ({ name, image: 'x:1' })) },
  });
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  await runtime.stopSandbox((await runtime.list())[0]?.sandboxes[0]?.id ?? '');
  await advanceUntil(() => containerOf(api, 'a')?.restartCount === 1);
  expect(statusOf(api, 'a').initContainerStatuses).toMatchObject([
    { restartCount: 1, ready: true },
    { restartCount: 1, ready: true },
  ]);
});

it.each([
  ['is 1 s', [1]],
  ['is 0 s', [0]],
  ['is shortened to 1 s', [30, 1]],
  ['is shortened to 0 s', [30, 0]],
])('a container has 2 s before SIGKILL when its grace period %s', async (_, graces) => {
  const { api, clock, runtime, advanceUntil, timeline } = await run({
    annotations: { 'hollow.wherry.io/stop-time': 'never' },
    spec: { terminationGracePeriodSeconds: Math.max(...graces) },
  });
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  for (const seconds of graces) {
    api.delete('pods', 'default', 'a', seconds);
    await advanceUntil(() => timeline().length > 0);
  }
  await clock.advance(30_000);
  // Each call has its SIGKILL at the end of its own grace period.
  const graceOf = (index) => vi.mocked(runtime.stopContainer).mock.calls[index][1] / 1000;
  expect(Math.min(...timeline().map((line, index) => Number.parseInt(line, 10) + graceOf(index)))).toBe(2);
});

it.each([
  ['after SIGTERM', {}, ['0s stop c', '10s kill c', '10s stop s']],
  ['in a hook that then ends', { preStop: { sleep: { seconds: 5 } } }, ['0s stop c', '5s kill c', '5s stop s']],
  ['in a hook that outlasts it', { preStop: { sleep: { seconds: 50 } } }, ['0s stop c', '0s stop s', '2s kill c']],
])('a grace period that is shortened %s gives one SIGTERM, and keeps the order', async (_, lifecycle, expected) => {
  const { api, clock, advanceUntil, timeline } = await run({
    annotations: { 'hollow.wherry.io/stop-time.c': 'never' },
    container: { lifecycle },
    spec: { terminationGracePeriodSeconds: 60, initContainers: [{ name: 's', image: 'x:1', restartPolicy: 'Always' }] },
  });
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  // Otherwise the worker would wait for a list, and see only the second deletion.
  await clock.advance(3_000);
  for (const seconds of [60, 10]) {
    api.delete('pods', 'default', 'a', seconds);
    await clock.advance(200);
  }
  await advanceUntil(() => podOf(api, 'a') === undefined);
  expect(
    timeline()
      .filter((line) => !line.endsWith('kill s'))
      .sort(),
  ).toEqual(expected);
  await clock.advance(60_000);
});

it('an engine that goes down while a pod terminates causes warnings, not errors', async () => {
  const logger = { ...silentLogger, warn: vi.fn(), error: vi.fn(), child: () => logger };
  const { api, runtime, advanceUntil } = await run({ annotations: { 'hollow.wherry.io/stop-time': 'never' } }, logger);
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  api.delete('pods', 'default', 'a', 30);
  await advanceUntil(() => vi.mocked(runtime.stopContainer).mock.calls.length > 0);
  for (const method of ['pod', 'stopContainer']) {
    vi.spyOn(runtime, method).mockRejectedValue(new Error('down'));
  }
  api.delete('pods', 'default', 'a', 10);
  const warnings = () => logger.warn.mock.calls.map(([, message]) => message);
  await advanceUntil(() => logger.error.mock.calls.length > 0 || warnings().includes('Error syncing pod, skipping'));
  expect(logger.error).not.toHaveBeenCalled();
  expect(warnings()).toContain('cannot report a terminating pod');
});

it.each([
  ['True', true],
  ['False', false],
])(
  'after a restart of the kubelet with Ready %s, a container with a readiness probe is ready: %s',
  async (status, ready) => {
    const readinessProbe = { exec: { command: ['x'] } };
    const { api, clock, runtime, kubelet, advanceUntil } = await run({ container: { readinessProbe } });
    await advanceUntil(() => containerOf(api, 'a')?.ready);
    await Promise.all([kubelet.stop(), clock.advance(1_000)]);
    const pod = podOf(api, 'a');
    const conditions = pod.status.conditions.map((one) => (one.type === 'Ready' ? { ...one, status } : one));
    api.put('pods', { ...pod, metadata: { ...pod.metadata, generation: 2 }, status: { ...pod.status, conditions } });
    const prober = (_probe, _target, signal) => clock.sleep(3_600_000, signal);
    const second = await startTestKubelet({ runtime, api, adapters: { clock, prober } });
    await advanceUntil(() => statusOf(api, 'a').observedGeneration === 2);
    expect(containerOf(api, 'a').ready).toBe(ready);
    await Promise.all([second[Symbol.asyncDispose](), clock.advance(1_000)]);
  },
);

it('a pod fails if its node has no room to attach its volume', async () => {
  const failures = [setUpFailure({ name: 'data' }, new AttachLimitExceeded('full'))];
  const setUp = vi.spyOn(hollowVolumes, 'setUp').mockResolvedValue({ ready: new Map(), failures });
  onTestFinished(() => setUp.mockRestore());
  const { api, advanceUntil, reasons } = await run({});
  await advanceUntil(
    () => statusOf(api, 'a').phase === 'Failed' && reasons().includes('VolumeAttachmentLimitExceeded'),
  );
  expect(statusOf(api, 'a').reason).toBe('VolumeAttachmentLimitExceeded');
});

it('a restart rule restarts all containers in the same sandbox, beginning with the init containers', async () => {
  const rule = { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } };
  const { api, advanceUntil, timeline, reasons } = await run({
    annotations: {
      'hollow.wherry.io/run-time.c': '30s',
      'hollow.wherry.io/exit-code.c': '42',
      'hollow.wherry.io/run-time.other': '1h',
    },
    spec: {
      restartPolicy: 'Never',
      initContainers: [{ name: 'init', image: 'x:1' }],
      containers: [
        { name: 'c', image: 'x:1', restartPolicy: 'Never', restartPolicyRules: [rule] },
        { name: 'other', image: 'x:1', lifecycle: preStop('other') },
      ],
    },
  });
  await advanceUntil(() => containerOf(api, 'a')?.ready);
  const { podIP } = statusOf(api, 'a');
  await advanceUntil(() => statusOf(api, 'a').containerStatuses.every((each) => each.restartCount > 0 && each.ready));

  const status = statusOf(api, 'a');
  const all = [...status.initContainerStatuses, ...status.containerStatuses];
  expect(all.map(({ name, restartCount, lastState }) => [name, restartCount, lastState.terminated.reason])).toEqual([
    ['init', 1, 'RestartingAllContainers'],
    ['c', 1, 'RestartingAllContainers'],
    ['other', 1, 'RestartingAllContainers'],
  ]);
  expect(status).toMatchObject({ phase: 'Running', podIP });
  expect(status.conditions.find(({ type }) => type === 'AllContainersRestarting').status).toBe('False');
  expect(timeline()).toEqual(['0s stop other']);
  expect(reasons()).not.toContain('SandboxChanged');
});

it('resizes an init container while it runs', async () => {
  const init = (memory) => [{ name: 'init', image: 'x:1', resources: { requests: { memory }, limits: { memory } } }];
  const { api, advanceUntil, runtime } = await run({
    annotations: { 'hollow.wherry.io/run-time.init': '1h' },
    spec: { initContainers: init('32Mi') },
  });
  const initStatus = () => statusOf(api, 'a')?.initContainerStatuses?.[0];
  await advanceUntil(() => initStatus()?.state.running);
  // A hollow container has limits only once they are set.
  const id = initStatus().containerID.replace('hollow://', '');
  await runtime.updateContainer(id, { cpuShares: 2, cpuQuotaMicros: 0, memoryBytes: 32 * 2 ** 20 });
  const { metadata, spec, ...rest } = podOf(api, 'a');
  api.put('pods', {
    ...rest,
    metadata: { ...metadata, generation: 2 },
    spec: { ...spec, initContainers: init('64Mi') },
  });
  await advanceUntil(() => initStatus().resources.limits.memory === '64Mi');
  expect((await runtime.list())[0].containers).toMatchObject([{ attempt: 0, cgroup: { memoryBytes: 64 * 2 ** 20 } }]);
});
