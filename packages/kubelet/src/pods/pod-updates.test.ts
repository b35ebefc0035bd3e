// Changes to a pod that runs, and to the objects that it refers to. tests/oracles/kubelet compares the same with upstream.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { seededRandom } from '@wherry/daemon';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { RuntimeError } from '../runtime/runtime.ts';
import {
  containerOf,
  hollowClock,
  isReady,
  podOf,
  putPod,
  startTestKubelet,
  statusOf,
  until,
} from '../testing/test-kubelet.ts';

async function start(options = {}) {
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1) });
  const created = vi.spyOn(runtime, 'createContainer');
  const kubelet = await startTestKubelet({ runtime, ...options });
  onTestFinished(() => kubelet[Symbol.asyncDispose]());
  const { api } = kubelet;
  return {
    api,
    runtime,
    specsOf: (name) => created.mock.calls.map(([spec]) => spec).filter((spec) => spec.name === name),
    events: (reason) => api.list('events').flatMap((event) => (reason.test(event.reason) ? event.message : [])),
    putMap: (name, k) => api.put('configmaps', { metadata: { name, namespace: 'default' }, data: { k } }),
    async run(options) {
      putPod(api, options);
      await until('it runs', () => isReady(api, options.name));
    },
    change(name, spec, metadata = {}) {
      const pod = podOf(api, name);
      const generation = pod.metadata.generation + (spec === undefined ? 0 : 1);
      api.put('pods', {
        ...pod,
        metadata: { ...pod.metadata, generation, ...metadata },
        spec: { ...pod.spec, ...spec },
      });
    },
  };
}

describe.runIf(process.platform === 'linux')('a changed ConfigMap', () => {
  const withFiles = { hasDisk: true, run: async () => '' };
  const env = [{ name: 'X', valueFrom: { configMapKeyRef: { name: 'm', key: 'k' } } }];
  const volumes = ['m', 'n', 'unused'].map((name) => ({ name, configMap: { name } }));
  const mounts = (...names) => ({ volumeMounts: names.map((name) => ({ name, mountPath: `/${name}` })) });
  const debug = (fields) => ({ ephemeralContainers: [{ name: 'debug', image: 'x:1', ...fields }] });
  const fileOf = (spec, name) =>
    readFileSync(join(spec.mounts.find(({ containerPath }) => containerPath === `/${name}`).hostPath, 'k'), 'utf8');

  it('is seen by a container that restarts, and by an ephemeral one', async () => {
    const { api, runtime, run, change, putMap, specsOf } = await start(withFiles);
    putMap('m', 'first');
    await run({ name: 'a', container: { env, ...mounts('m') }, spec: { volumes } });
    putMap('m', 'second');
    runtime.exit(containerOf(api, 'a').containerID.replace('hollow://', ''), 1);
    await until('it has restarted', () => containerOf(api, 'a').restartCount === 1);
    expect([specsOf('c')[1].environment.get('X'), fileOf(specsOf('c')[1], 'm')]).toEqual(['second', 'second']);
    putMap('m', 'third');
    change('a', debug({ env }));
    await until('the ephemeral container is made', () => specsOf('debug').length > 0);
    expect(specsOf('debug')[0].environment.get('X')).toBe('third');
  });

  it('reaches its volume with the next change of the pod', async () => {
    const { run, change, putMap, specsOf } = await start(withFiles);
    putMap('m', 'first');
    await run({ name: 'a', container: mounts('m'), spec: { volumes } });
    putMap('m', 'second');
    change('a', undefined, { annotations: { refresh: 'now' } });
    // Shorter than the period of the sync.
    await until('the file has changed', () => fileOf(specsOf('c')[0], 'm') === 'second', 30_000);
  });

  it('is reported for each volume once deleted, and does not hold up an ephemeral container', async () => {
    const { api, run, change, putMap, specsOf, events } = await start(withFiles);
    for (const name of ['m', 'n']) {
      putMap(name, 'kept');
    }
    await run({ name: 'a', container: mounts('m', 'n'), spec: { volumes } });
    for (const name of ['m', 'n']) {
      api.delete('configmaps', 'default', name);
    }
    change('a', debug(mounts('m', 'unused')));
    await until('all three are reported', () => events(/FailedMount/).length === 3, 30_000);
    expect(statusOf(api, 'a').ephemeralContainerStatuses[0].state).toEqual({
      waiting: { reason: 'ContainerCreating' },
    });
    putMap('unused', 'new');
    await until('the ephemeral container is made', () => specsOf('debug').length > 0, 30_000);
    expect(['m', 'unused'].map((name) => fileOf(specsOf('debug')[0], name))).toEqual(['kept', 'new']);
    expect(events(/^Failed$/)).toEqual([]);
  });
});

describe('a resize', () => {
  const asks = (requests) => ({ name: 'c', image: 'wherry-test/busybox:1', resources: { requests } });
  const resized = (requests) => ({ containers: [asks(requests)] });
  const conditionOf = (api, name, type) => statusOf(api, name).conditions.find((one) => one.type === type);

  it('is reported when it starts and ends, also if no cgroup changes', async () => {
    const { run, change, events } = await start();
    await run({ name: 'a', container: asks({ memory: '1Mi' }) });
    change('a', resized({ memory: '2Mi', cpu: '0' }));
    await until('it has ended', () => events(/^Resize/).length === 2, 30_000);
    const summary = '{"containers":[{"name":"c","resources":{"requests":{"cpu":"0","memory":"2Mi"}}}],"generation":2}';
    expect(events(/^Resize/).sort()).toEqual([`Pod resize completed: ${summary}`, `Pod resize started: ${summary}`]);
  });

  it('keeps in its conditions the generations that asked for it', async () => {
    const { api, runtime, run, change, events } = await start();
    await run({ name: 'a', container: asks({ cpu: '1' }) });
    const id = containerOf(api, 'a').containerID.replace('hollow://', '');
    await runtime.updateContainer(id, { cpuShares: 1024, cpuQuotaMicros: 0, memoryBytes: 0 });
    vi.spyOn(runtime, 'updateContainer').mockRejectedValue(new RuntimeError('refused', 'no'));
    for (const spec of [resized({ cpu: '2' }), resized({ cpu: '3', memory: '5Gi' }), { activeDeadlineSeconds: 9999 }]) {
      change('a', spec);
      await until('it is seen', () => statusOf(api, 'a').observedGeneration === podOf(api, 'a').metadata.generation);
    }
    expect(conditionOf(api, 'a', 'PodResizeInProgress')).toMatchObject({ reason: 'Error', observedGeneration: 2 });
    expect(conditionOf(api, 'a', 'PodResizePending')).toMatchObject({
      reason: 'Deferred',
      message: expect.stringContaining('resource: '),
      observedGeneration: 3,
      lastProbeTime: expect.any(String),
    });
    await until('both are reported', () => events(/^Resize(Error|Deferred)/).length === 2);
    expect(events(/^Resize(Error|Deferred)/).sort()).toEqual([
      expect.stringMatching(/^Pod resize Deferred: \{.*"generation":3,"error":"Node didn't have enough resource/),
      expect.stringMatching(/^Pod resize error: \{.*"generation":2,"error":"failed to resize container/),
    ]);
  });

  it('that was refused is not shown as allocated while the pod terminates, or afterwards', async () => {
    const { api, run, change } = await start();
    await run({ name: 'a', container: asks({ cpu: '1' }), annotations: { 'hollow.wherry.io/stop-time': '300ms' } });
    change('a', resized({ cpu: '3' }));
    await until('it is refused', () => conditionOf(api, 'a', 'PodResizePending'));
    const written = vi.spyOn(api, 'put');
    api.delete('pods', 'default', 'a');
    await until('it is gone', () => podOf(api, 'a') === undefined);
    const statuses = written.mock.calls.flatMap(([collection, pod]) => (collection === 'pods' ? pod.status : []));
    expect(statuses.at(-1).phase).toBe('Succeeded');
    expect(new Set(statuses.map(({ containerStatuses }) => containerStatuses[0].allocatedResources.cpu))).toEqual(
      new Set(['1']),
    );
  });

  it('that was deferred goes to the pod with the highest priority, and then to the one that waits longest', async () => {
    const { api, run, change } = await start();
    const priorities = { low: 0, late: 5, early: 5 };
    for (const [name, priority] of Object.entries(priorities)) {
      await run({ name, container: asks({ cpu: '100m' }), spec: { priority } });
    }
    await run({ name: 'large', container: asks({ cpu: '1500m' }) });
    for (const name of ['low', 'early', 'late']) {
      change(name, resized({ cpu: '1' }));
      await until('it is deferred', () => conditionOf(api, name, 'PodResizePending'));
    }
    change('large', resized({ cpu: '100m' }));
    const granted = () =>
      Object.keys(priorities).filter((name) => containerOf(api, name).allocatedResources.cpu === '1');
    await until('one is granted', () => granted().length > 0);
    expect(granted()).toEqual(['early']);
  });
});

it('a pod that another client has marked as Failed is stopped, and stays Failed', async () => {
  const { api, run } = await start();
  await run({ name: 'a' });
  api.put('pods', { ...podOf(api, 'a'), status: { ...statusOf(api, 'a'), phase: 'Failed' } });
  await until('its container has ended', () => containerOf(api, 'a').state.terminated);
  expect(statusOf(api, 'a').phase).toBe('Failed');
});

it('the labels of the system and architecture are restored on the Node, and no others', async () => {
  const { api } = await start();
  await until('the node is registered', () => api.get('nodes', '', 'n1'));
  const node = api.get('nodes', '', 'n1');
  api.put('nodes', { ...node, metadata: { ...node.metadata, labels: { 'kubernetes.io/os': 'plan9' } } });
  const labels = () => api.get('nodes', '', 'n1').metadata.labels;
  await until('they are back', () => labels()['kubernetes.io/os'] === 'linux', 30_000);
  expect(Object.keys(labels()).sort()).toEqual(['kubernetes.io/arch', 'kubernetes.io/os']);
});

describe.runIf(process.platform === 'linux')('the files of a pod', () => {
  const withFiles = { hasDisk: true, run: async () => '' };

  it('include a termination log at a relative path', async () => {
    const { run, specsOf } = await start(withFiles);
    await run({ name: 'a', container: { terminationMessagePath: 'end' } });
    expect(specsOf('c')[0].mounts.map(({ containerPath }) => containerPath)).toContain('/end');
  });

  it('come with a warning when the kubelet knows no cluster DNS', async () => {
    const { run, events } = await start({ ...withFiles, config: { clusterDns: [] } });
    await run({ name: 'a', spec: { dnsPolicy: 'Default' } });
    await run({ name: 'b' });
    await until('the event is written', () => events(/MissingClusterDNS/).length > 0);
    expect(events(/MissingClusterDNS/)).toEqual([
      expect.stringMatching(/^pod: "b_default.*Falling back to "Default" policy/),
    ]);
  });

  it('do not include an environment file that nobody wrote, even if it is optional', async () => {
    const { api } = await start(withFiles);
    const env = [{ name: 'X', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'f', key: 'X', optional: true } } }];
    const container = { env, volumeMounts: [{ name: 'v', mountPath: '/v' }] };
    putPod(api, { name: 'a', container, spec: { volumes: [{ name: 'v', emptyDir: {} }] } });
    await until('it is refused or runs', () => containerOf(api, 'a')?.state?.waiting?.message ?? isReady(api, 'a'));
    expect(containerOf(api, 'a').state.waiting).toEqual({
      reason: 'CreateContainerConfigError',
      message: "couldn't parse env file: f does not exist",
    });
  });
});

it('a pod on the host network runs although its FQDN would be too long', async () => {
  const { api, run } = await start();
  await run({ name: 'a', spec: { hostNetwork: true, setHostnameAsFQDN: true, subdomain: 'x'.repeat(60) } });
  expect(statusOf(api, 'a').phase).toBe('Running');
});

it('an event names a container where the runtime has its ID', async () => {
  const { api, runtime, events } = await start();
  vi.spyOn(runtime, 'startContainer').mockImplementation(async (id) => {
    throw new RuntimeError('start', `cannot start ${id}`);
  });
  putPod(api, { name: 'a' });
  await until('the event is written', () => events(/^Failed$/).length > 0);
  expect(events(/^Failed$/)[0]).toBe('Error: cannot start c');
});

it.runIf(process.platform === 'linux')('seccompDefault confines the containers that name no profile', async () => {
  const { run, specsOf } = await start({ hasDisk: true, run: async () => '', config: { hasSeccompDefault: true } });
  await run({ name: 'a' });
  await run({ name: 'b', spec: { securityContext: { seccompProfile: { type: 'Unconfined' } } } });
  expect(specsOf('c').map(({ security }) => security.seccomp)).toEqual(['runtime', 'unconfined']);
});

it.runIf(process.platform === 'linux').each([
  [false, 'SIGUSR1'],
  [true, undefined],
])('if the gate of the stop signal is off (%s), the runtime gets %s', async (ignoresStopSignals, stopSignal) => {
  const { run, specsOf } = await start({ hasDisk: true, run: async () => '', config: { ignoresStopSignals } });
  await run({ name: 'a', container: { lifecycle: { stopSignal: 'SIGUSR1' } } });
  expect(specsOf('c').map((spec) => spec.stopSignal)).toEqual([stopSignal]);
});
