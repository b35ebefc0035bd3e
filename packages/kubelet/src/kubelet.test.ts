import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Lease, Node } from '@wherry/api';
import { createMetrics, seededRandom, silentLogger } from '@wherry/daemon';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { HollowRuntime } from './hollow/runtime/hollow-runtime.ts';
import { runCommand } from './host/commands.ts';
import { meteredRuntime } from './runtime/metered-runtime.ts';
import { FakeApi } from './testing/fake-api.ts';
import {
  containerOf,
  hollowClock,
  isReady,
  podOf,
  putPod,
  startTestKubelet,
  statusOf,
  type TestKubelet,
  type TestKubeletOptions,
  until,
} from './testing/test-kubelet.ts';
import { unmountBelow } from './volumes/mount/mounts.ts';

const running: TestKubelet[] = [];

async function start(options: Partial<TestKubeletOptions> & { readonly runtime: HollowRuntime }): Promise<TestKubelet> {
  const kubelet = await startTestKubelet(options);
  running.push(kubelet);
  return kubelet;
}

const newRuntime = () =>
  new HollowRuntime({ clock: hollowClock, random: seededRandom(1), missingImages: new Set(['gone:1']) });
const reasons = (api: FakeApi) => api.list('events').map((event) => String(event['reason']));

/** `until` for an asynchronous condition. */
async function eventually(what: string, holds: () => Promise<boolean>): Promise<void> {
  await expect.poll(holds, { message: what, interval: 10 }).toBe(true);
}

async function onlyContainer(runtime: HollowRuntime) {
  const pods = await runtime.list();
  const container = pods[0]?.containers[0];
  if (container === undefined) {
    throw new Error('no container runs');
  }
  return container;
}

describe('kubelet', () => {
  afterEach(async () => {
    for (const kubelet of running.splice(0)) {
      await kubelet[Symbol.asyncDispose]();
    }
  });

  it('registers its node, reports it ready and keeps its lease', async () => {
    const { api } = await start({ runtime: newRuntime() });
    await until('the node is registered', () => api.get('nodes', '', 'n1'));
    const node = api.get('nodes', '', 'n1') as unknown as Node;
    expect(node.metadata?.labels).toMatchObject({ 'kubernetes.io/hostname': 'n1', 'kubernetes.io/os': 'linux' });
    expect(node.status?.capacity).toMatchObject({ cpu: '2', memory: '4194304Ki', pods: '20' });
    expect(node.status?.conditions?.map(({ type, status }) => `${type}=${status}`)).toContain('Ready=True');
    await until('the lease is held', () => api.get('leases', 'kube-node-lease', 'n1'));
    const lease = api.get('leases', 'kube-node-lease', 'n1') as unknown as Lease;
    expect(lease.spec).toMatchObject({ holderIdentity: 'n1', leaseDurationSeconds: 40 });
    expect(reasons(api)).toContain('Starting');
  });

  it('keeps its node Ready after a restart in which it registers before it can list the nodes', async () => {
    const api = new FakeApi();
    api.put('nodes', { metadata: { name: 'n1' }, spec: { podCIDR: '10.251.7.0/24', podCIDRs: ['10.251.7.0/24'] } });
    const request = api.request.bind(api);
    vi.spyOn(api, 'request').mockImplementation((sent) =>
      sent.path.startsWith('/api/v1/nodes?') && sent.method === 'GET'
        ? Promise.reject(new Error('busy'))
        : request(sent),
    );
    await start({ api, runtime: newRuntime(), config: { podCidrs: [] } });
    const ready = () => (api.get('nodes', '', 'n1') as Node).status?.conditions?.find(({ type }) => type === 'Ready');
    await until('it has reported', ready);
    expect(ready()).toMatchObject({ status: 'True' });
  });

  it('measures the start of a pod once, its syncs, and the calls of the runtime', async () => {
    const metrics = createMetrics();
    const runtime = newRuntime();
    vi.spyOn(runtime, 'createContainer').mockRejectedValueOnce(new Error('busy'));
    const { api } = await start({ runtime: meteredRuntime(runtime, metrics, hollowClock), adapters: { metrics } });
    putPod(api, { name: 'web' });
    await until('it runs', () => isReady(api, 'web'));
    await eventually('the sync has ended', async () =>
      /start_duration_seconds_count 1/.test(await metrics.registry.metrics()),
    );
    expect((await metrics.registry.metrics()).split('\n')).toEqual(
      expect.arrayContaining([
        'kubelet_node_name{node="n1"} 1',
        'kubelet_pod_worker_duration_seconds_count{operation_type="create"} 1',
        expect.stringMatching(/^kubelet_pleg_relist_duration_seconds_count [1-9]/),
        'kubelet_runtime_operations_total{operation_type="create_container"} 2',
        'kubelet_runtime_operations_errors_total{operation_type="create_container"} 1',
      ]),
    );
  });

  it('retries a sandbox that does not start, and cleans up the failed attempt', async () => {
    const runtime = newRuntime();
    const startSandbox = vi.spyOn(runtime, 'startSandbox').mockRejectedValueOnce(new Error('invalid argument'));
    const { api } = await start({ runtime });
    putPod(api, { name: 'late' });
    await until('the failure is told', () => reasons(api).includes('FailedCreatePodSandBox'));
    await eventually('nothing is left', async () =>
      (await runtime.list()).every(({ sandboxes, containers }) => sandboxes.length + containers.length === 0),
    );
    expect(containerOf(api, 'late')?.state?.waiting?.reason).toBe('ContainerCreating');
    await until('the next one runs', () => isReady(api, 'late'));
    expect(startSandbox).toHaveBeenCalledTimes(2);
    expect(reasons(api).filter((reason) => ['Created', 'Failed'].includes(reason))).toEqual(['Created']);
  });

  it('is not ready without a pod CIDR, and runs pods once it has one', async () => {
    const { api } = await start({ runtime: newRuntime(), config: { podCidrs: [] } });
    await until('the node is registered', () => api.get('nodes', '', 'n1'));
    const ready = () =>
      (api.get('nodes', '', 'n1') as unknown as Node).status?.conditions?.find(({ type }) => type === 'Ready');
    expect(ready()).toMatchObject({ status: 'False', reason: 'KubeletNotReady' });
    putPod(api, { name: 'a' });
    await until('the pod is told to wait', () => reasons(api).includes('NetworkNotReady'));
    const node = api.get('nodes', '', 'n1') as unknown as Node;
    api.put('nodes', { ...node, spec: { podCIDR: '10.244.3.0/24' } });
    await until('the node is ready', () => ready()?.status === 'True');
    await until('the pod runs', () => statusOf(api, 'a').podIP === '10.244.3.2');
  });

  it('runs a pod, reports it, and removes every trace when it is deleted', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    putPod(api, { name: 'a' });
    await until('the pod is ready', () => isReady(api, 'a'));
    expect(statusOf(api, 'a')).toMatchObject({
      phase: 'Running',
      podIP: '10.251.7.2',
      hostIP: '127.0.0.1',
      qosClass: 'BestEffort',
    });
    expect(reasons(api)).toEqual(expect.arrayContaining(['Pulling', 'Pulled', 'Created', 'Started']));
    api.delete('pods', 'default', 'a');
    await until('the pod is gone', () => podOf(api, 'a') === undefined);
    await until('nothing is left', () => reasons(api).includes('Killing'));
    expect(await runtime.list()).toEqual([]);
  });

  it('restores the Ready condition after another client has cleared it', async () => {
    const { api } = await start({ runtime: newRuntime() });
    putPod(api, { name: 'a' });
    await until('the pod is ready', () => isReady(api, 'a'));
    const pod = podOf(api, 'a');
    const conditions = statusOf(api, 'a').conditions?.map((one) =>
      one.type === 'Ready' ? { ...one, status: 'False' } : one,
    );
    api.put('pods', { ...pod, status: { ...pod?.status, conditions } });
    expect(isReady(api, 'a')).toBe(false);
    await until('the pod is ready again', () => isReady(api, 'a'));
  });

  it('gives a container that fails its liveness probe the probe’s grace period, not the pod’s', async () => {
    const { api } = await start({ runtime: newRuntime() });
    const annotations = { 'hollow.wherry.io/unhealthy-after': '0s', 'hollow.wherry.io/stop-time': '500s' };
    const livenessProbe = {
      exec: { command: ['x'] },
      periodSeconds: 1,
      failureThreshold: 1,
      terminationGracePeriodSeconds: 1,
    };
    putPod(api, { name: 'a', annotations, spec: { terminationGracePeriodSeconds: 600 }, container: { livenessProbe } });
    await until('it was killed and runs again', () => containerOf(api, 'a')?.restartCount === 1);
    expect(containerOf(api, 'a')?.lastState?.terminated?.exitCode).toBe(137);
  });

  it('touches no running container when it is restarted, and keeps it ready', async () => {
    const runtime = newRuntime();
    const first = await start({ runtime });
    const { api } = first;
    putPod(api, { name: 'a', container: { readinessProbe: { exec: { command: ['true'] }, periodSeconds: 1 } } });
    await until('the pod is ready', () => isReady(api, 'a'));
    const before = await onlyContainer(runtime);
    await first.stop();
    api.requests.length = 0;
    await start({ runtime, api });
    await hollowClock.sleep(300);
    expect(await onlyContainer(runtime)).toEqual(before);
    expect(isReady(api, 'a')).toBe(true);
    expect(api.requests.filter((line) => line.startsWith('PATCH') && line.includes('/pods/'))).toEqual([]);
  });

  it('terminates orphaned pods, but only after the first pod list', async () => {
    const runtime = newRuntime();
    const first = await start({ runtime });
    const { api } = first;
    putPod(api, { name: 'a' });
    await until('the pod is ready', () => isReady(api, 'a'));
    await first.stop();
    api.delete('pods', 'default', 'a', 0);
    api.away = true;
    await start({ runtime, api });
    await hollowClock.sleep(300);
    expect(await runtime.list()).toHaveLength(1);
    api.away = false;
    await expect.poll(() => runtime.list()).toEqual([]);
  });

  it("runs an orphan's preStop hook, if the runtime has kept it", async () => {
    const runtime = newRuntime();
    const first = await start({ runtime });
    const { api } = first;
    putPod(api, { name: 'a' });
    await until('the pod is ready', () => isReady(api, 'a'));
    await first.stop();
    api.delete('pods', 'default', 'a', 0);
    const read = runtime.pod.bind(runtime);
    const preStop = { exec: { command: ['quit'] } };
    vi.spyOn(runtime, 'pod').mockImplementation(async (identity) => {
      const pod = await read(identity);
      return { ...pod, containers: pod.containers.map((container) => ({ ...container, preStop })) };
    });
    const exec = vi.spyOn(runtime, 'exec');
    await start({ runtime, api });
    await expect.poll(() => runtime.list()).toEqual([]);
    expect(exec.mock.calls.map(([, command]) => command)).toEqual([['quit']]);
  });

  it('restarts by policy while the API server is down, and catches up', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    putPod(api, { name: 'a' });
    await until('the pod runs', () => isReady(api, 'a'));
    api.away = true;
    runtime.exit((await onlyContainer(runtime)).id, 1);
    await expect.poll(async () => (await onlyContainer(runtime)).attempt).toBe(1);
    api.away = false;
    await until('the API knows', () => containerOf(api, 'a')?.restartCount === 1 && isReady(api, 'a'));
  });

  it('shows images that cannot be pulled as upstream does', async () => {
    const { api } = await start({ runtime: newRuntime() });
    putPod(api, { name: 'a', container: { image: 'gone:1' } });
    await until('the pull failed', () => containerOf(api, 'a')?.state?.waiting?.reason === 'ErrImagePull');
    expect(containerOf(api, 'a')?.state?.waiting?.message).toContain('manifest unknown');
    await until('it backs off', () => containerOf(api, 'a')?.state?.waiting?.reason === 'ImagePullBackOff');
    expect(statusOf(api, 'a').phase).toBe('Pending');
    putPod(api, { name: 'b', container: { image: 'there:1', imagePullPolicy: 'Never' } });
    await until('it is never pulled', () => containerOf(api, 'b')?.state?.waiting?.reason === 'ErrImageNeverPull');
    putPod(api, { name: 'c', container: { image: 'BAD IMAGE' } });
    await until('the name is bad', () => containerOf(api, 'c')?.state?.waiting?.reason === 'InvalidImageName');
  });

  it.runIf(process.platform === 'linux')(
    'reports missing pull secrets after a failed pull, and resolver settings beyond the limits',
    async () => {
      const warnings: string[] = [];
      const logger = { ...silentLogger, warn: (_: unknown, message: string) => warnings.push(message) };
      const runtime = newRuntime();
      const { api, rootDirectory, stop } = await start({ runtime, hasDisk: true, logger });
      const nameservers = ['192.0.2.1', '192.0.2.2', '192.0.2.3', '192.0.2.4'];
      const spec = { imagePullSecrets: [{ name: 'later' }], dnsConfig: { nameservers } };
      putPod(api, { name: 'a', spec, container: { imagePullPolicy: 'Always' } });
      await until('the pod is ready', () => isReady(api, 'a'));
      const isReported = () => api.list('events').some(({ reason }) => reason === 'FailedToRetrieveImagePullSecret');
      expect(isReported()).toBe(false);
      vi.spyOn(runtime, 'pullImage').mockRejectedValue(new Error('denied'));
      putPod(api, { name: 'b', spec, container: { imagePullPolicy: 'Always' } });
      await until('the secret is reported', isReported);
      const words = api.list('events').map(({ reason, message }) => `${String(reason)}: ${String(message)}`);
      expect(words).toContain(
        'FailedToRetrieveImagePullSecret: Unable to retrieve some image pull secrets (later); attempting to pull the image may not succeed.',
      );
      expect(words).toContainEqual(
        expect.stringMatching(/^DNSConfigForming: Nameserver limits were exceeded, .* 192.0.2.2$/),
      );
      expect(warnings).toContain('Nameserver limits exceeded');
      await stop();
      await unmountBelow(runCommand, rootDirectory);
    },
  );

  it.runIf(process.platform === 'linux')('waits for the objects that the environment refers to', async () => {
    const { api, rootDirectory, stop } = await start({ runtime: newRuntime(), hasDisk: true });
    const env = [{ name: 'X', valueFrom: { configMapKeyRef: { name: 'later', key: 'k' } } }];
    putPod(api, { name: 'a', container: { env } });
    await until('it waits', () => containerOf(api, 'a')?.state?.waiting?.reason === 'CreateContainerConfigError');
    expect(containerOf(api, 'a')?.state?.waiting?.message).toBe('configmap "later" not found');
    await stop();
    await unmountBelow(runCommand, rootDirectory);
  });

  it('runs init containers to completion before the others', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    const annotations = { 'hollow.wherry.io/run-time.i': 'never' };
    putPod(api, { name: 'a', annotations, spec: { initContainers: [{ name: 'i', image: 'x:1' }] } });
    await until('the init container runs', () => statusOf(api, 'a').initContainerStatuses?.[0]?.state?.running);
    expect(containerOf(api, 'a')?.state?.waiting?.reason).toBe('PodInitializing');
    runtime.exit((await onlyContainer(runtime)).id, 0);
    await until('the pod runs', () => isReady(api, 'a'));
    expect(statusOf(api, 'a').initContainerStatuses?.[0]).toMatchObject({
      ready: true,
      state: { terminated: { exitCode: 0 } },
    });
  });

  it('rejects a pod that does not fit, keeps it rejected, and lets it be deleted', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    const asks = (cpu: string) => ({ container: { resources: { requests: { cpu } } } });
    putPod(api, { name: 'a', ...asks('1500m') });
    await until('the first runs', () => isReady(api, 'a'));
    putPod(api, { name: 'b', ...asks('1') });
    await until('the second is refused', () => statusOf(api, 'b').phase === 'Failed');
    expect(statusOf(api, 'b')).toMatchObject({
      reason: 'OutOfcpu',
      message: "Pod was rejected: Node didn't have enough resource: cpu, requested: 1000, used: 1500, capacity: 2000",
      observedGeneration: 1,
    });
    await until('an event says so', () => reasons(api).includes('OutOfcpu'));
    // A rejected pod occupies nothing.
    putPod(api, { name: 'c', ...asks('500m') });
    await until('the third runs', () => isReady(api, 'c'));
    await running[0]?.stop();
    await start({ runtime, api });
    api.delete('pods', 'default', 'b');
    await until('the refused pod is gone', () => podOf(api, 'b') === undefined);
    expect(isReady(api, 'a')).toBe(true);
  });

  it('preempts pods for a critical pod', async () => {
    const { api } = await start({ runtime: newRuntime() });
    const asks = (cpu: string) => ({ container: { resources: { requests: { cpu } } } });
    putPod(api, { name: 'a', ...asks('1500m') });
    await until('the first runs', () => isReady(api, 'a'));
    putPod(api, { name: 'b', ...asks('1'), spec: { priority: 2_000_000_000 } });
    await until('the second runs', () => isReady(api, 'b'));
    expect(statusOf(api, 'a')).toMatchObject({ phase: 'Failed', reason: 'Preempting' });
    const disruption = statusOf(api, 'a').conditions?.find(({ type }) => type === 'DisruptionTarget');
    expect(disruption).toMatchObject({ status: 'True', reason: 'TerminationByKubelet' });
  });

  it('defers a resize until it fits', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    const asks = (cpu: string) => ({ container: { resources: { requests: { cpu } } } });
    const pod = putPod(api, { name: 'a', ...asks('1') });
    putPod(api, { name: 'b', ...asks('1') });
    await until('both run', () => isReady(api, 'a') && isReady(api, 'b'));
    const containers = (pod.spec?.containers ?? []).map((one) => ({ ...one, ...asks('1500m').container }));
    const metadata = { ...pod.metadata, generation: 2 };
    api.put('pods', { ...podOf(api, 'a'), metadata, spec: { ...pod.spec, containers } });
    const pending = () => statusOf(api, 'a').conditions?.find(({ type }) => type === 'PodResizePending');
    await until('it is deferred', () => pending()?.reason === 'Deferred');
    expect(containerOf(api, 'a')?.allocatedResources).toEqual({ cpu: '1' });
    api.delete('pods', 'default', 'b');
    await until('it is granted', () => containerOf(api, 'a')?.allocatedResources?.['cpu'] === '1500m');
    expect(pending()).toBeUndefined();
  });

  it('reports a resize that restarts the container as completed', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
    const pod = putPod(api, { name: 'a', container: { resizePolicy, resources: { limits: { memory: '32Mi' } } } });
    await until('it runs', () => isReady(api, 'a'));
    // A hollow container has no cgroup until it is given one.
    const { id } = await onlyContainer(runtime);
    await runtime.updateContainer(id, { cpuShares: 2, cpuQuotaMicros: 0, memoryBytes: 32 << 20 });
    const containers = (pod.spec?.containers ?? []).map((one) => ({
      ...one,
      resources: { limits: { memory: '48Mi' } },
    }));
    api.put('pods', {
      ...podOf(api, 'a'),
      metadata: { ...pod.metadata, generation: 2 },
      spec: { ...pod.spec, containers },
    });
    await until('it has restarted', () => containerOf(api, 'a')?.restartCount === 1);
    await until('the resize is reported', () => reasons(api).includes('ResizeCompleted'));
  });

  it('runs static pods without the API server, mirrors them later, and stops them when their files are removed', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'wherry-manifests-'));
    const file = join(folder, 'a.yaml');
    const manifest = (image: string) =>
      `apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {hostNetwork: true, terminationGracePeriodSeconds: 1, containers: [{name: c, image: "${image}"}]}`;
    await writeFile(file, manifest('x:1'));
    const runtime = newRuntime();
    // Like a real engine, it keeps its own state instead of recovering it from the API.
    Object.defineProperty(runtime, 'follow', { value: undefined });
    const api = new FakeApi();
    api.away = true;
    await start({ runtime, api, config: { manifestPath: folder } });
    const images = async () => (await runtime.list()).flatMap((pod) => pod.containers.map(({ image }) => image));
    await eventually('it runs', async () => (await images()).join() === 'x:1');
    api.away = false;
    await until('its mirror is ready', () => isReady(api, 'a-n1'));
    const mirror = podOf(api, 'a-n1');
    expect(mirror?.metadata?.annotations).toMatchObject({ 'kubernetes.io/config.source': 'file' });
    expect(mirror?.metadata?.ownerReferences?.[0]).toMatchObject({ kind: 'Node', name: 'n1', controller: true });
    api.delete('pods', 'default', 'a-n1', 0);
    await until('it is shown again', () => isReady(api, 'a-n1'));
    expect(await images()).toHaveLength(1);
    const before = (await onlyContainer(runtime)).id;
    await running[0]?.stop();
    await start({ runtime, api, config: { manifestPath: folder } });
    await until('a new kubelet has looked', () => api.requests.some((line) => line.includes('/leases/')));
    await hollowClock.sleep(300);
    expect((await onlyContainer(runtime)).id).toBe(before);
    await writeFile(file, manifest('x:2'));
    await eventually('the new one runs alone', async () => (await images()).join() === 'x:2');
    await rm(folder, { recursive: true });
    await eventually('it has ended', async () => (await images()).length === 0);
    await until('nothing is shown any more', () => podOf(api, 'a-n1') === undefined);
  });

  it('starts ephemeral containers in a running pod', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    const pod = putPod(api, { name: 'a' });
    await until('the pod is ready', () => isReady(api, 'a'));
    const spec = { ...pod.spec, ephemeralContainers: [{ name: 'debug', image: 'x:1' }] };
    api.put('pods', { ...podOf(api, 'a'), metadata: { ...pod.metadata, generation: 2 }, spec });
    const debug = () => statusOf(api, 'a').ephemeralContainerStatuses?.[0];
    await until('it runs', () => debug()?.state?.running);
    const found = (await runtime.list())[0]?.containers.find(({ name }) => name === 'debug');
    runtime.exit(found?.id ?? '', 1);
    await until('its end is shown', () => debug()?.state?.terminated?.exitCode === 1);
    expect(isReady(api, 'a')).toBe(true);
  });

  it('reports which containers still run while a pod terminates', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    const slow = { name: 'slow', image: 'x:1', lifecycle: { preStop: { sleep: { seconds: 600 } } } };
    const containers = [{ name: 'fast', image: 'x:1' }, slow];
    putPod(api, { name: 'a', spec: { containers, terminationGracePeriodSeconds: 900 } });
    await until('the pod is ready', () => isReady(api, 'a'));
    api.delete('pods', 'default', 'a');
    const readiness = () => statusOf(api, 'a').containerStatuses?.map(({ ready }) => ready);
    await until('one container is not ready any more', () => readiness()?.join() === 'false,true');
    expect(statusOf(api, 'a').phase).toBe('Running');
    api.delete('pods', 'default', 'a', 1);
    await until('the pod is gone', () => podOf(api, 'a') === undefined);
  });

  it('reports the observed generation of a deletion while the pod terminates', async () => {
    const { api } = await start({ runtime: newRuntime() });
    const containers = [{ name: 'slow', image: 'x:1', lifecycle: { preStop: { sleep: { seconds: 600 } } } }];
    putPod(api, { name: 'a', spec: { containers, terminationGracePeriodSeconds: 900 } });
    await until('the pod is ready', () => isReady(api, 'a'));
    expect(statusOf(api, 'a').observedGeneration).toBe(1);
    api.delete('pods', 'default', 'a');
    await until('the deletion is observed', () => statusOf(api, 'a').observedGeneration === 2);
    expect(isReady(api, 'a')).toBe(true);
    api.delete('pods', 'default', 'a', 1);
    await until('the pod is gone', () => podOf(api, 'a') === undefined);
  });

  it('lets a completed pod succeed, and removes it only when it is deleted', async () => {
    const runtime = newRuntime();
    const { api } = await start({ runtime });
    putPod(api, { name: 'a', spec: { restartPolicy: 'OnFailure' } });
    await until('the pod runs', () => isReady(api, 'a'));
    runtime.exit((await onlyContainer(runtime)).id, 0);
    await until('the pod succeeded', () => statusOf(api, 'a').phase === 'Succeeded');
    expect(statusOf(api, 'a').conditions?.find(({ type }) => type === 'Ready')?.reason).toBe('PodCompleted');
    expect((await runtime.list())[0]?.containers).toHaveLength(1);
    api.delete('pods', 'default', 'a');
    await until('the pod is gone', () => podOf(api, 'a') === undefined);
  });

  it('ends a pod that outlives its deadline', async () => {
    const { api } = await start({ runtime: newRuntime() });
    putPod(api, { name: 'a', spec: { activeDeadlineSeconds: 1 } });
    await until('it failed', () => statusOf(api, 'a').phase === 'Failed');
    expect(statusOf(api, 'a').reason).toBe('DeadlineExceeded');
  });
});
