// Pod-level limits on a real kernel: each pod has a cgroup under that of its QoS class.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Pod, ResourceRequirements } from '@wherry/api';
import { systemClock } from '@wherry/daemon';
import { afterAll, afterEach, expect, it } from 'vitest';
import { cgroupMounts, cgroupPaths } from './cgroups/plan/resource-usage.ts';
import { parseThresholds } from './eviction/plan/eviction.ts';
import { runCommand } from './host/commands.ts';
import { busybox, DockerNode, onDocker, removeNodeRules } from './testing/docker-node.ts';
import { isReady, podOf, putPod, statusOf, until } from './testing/test-kubelet.ts';

let node: DockerNode;
afterEach(() => node.cleanUp());
afterAll(removeNodeRules);

const sleeper = { args: ['sh', '-c', 'trap "exit 0" TERM; while true; do sleep 0.1; done'] };
const mebibyte = 1 << 20;

/** The directories of a pod's cgroup, found through one of its processes. */
function foldersOf(pid: number): readonly string[] {
  const mounts = cgroupMounts(readFileSync('/proc/self/mountinfo', 'utf8'));
  const place = cgroupPaths(mounts, readFileSync(`/proc/${pid}/cgroup`, 'utf8'));
  if (place === undefined) {
    throw new Error('no control groups');
  }
  return (place.version === 1 ? [place.cpu, place.memory] : [place.path]).map((folder) => dirname(folder));
}

/** The pod's cgroups, also under systemd's names, which have no dashes. */
const groupsLeft = (uid: string) => globSync(`/sys/fs/cgroup/**/*pod${uid.replaceAll('-', '?')}*`);

const limitsOf = async (uid: string) => {
  const { cgroup } = (await node.runtime.pod({ uid, name: '', namespace: '' })).sandboxes[0] ?? {};
  return [cgroup?.cpuShares, cgroup?.cpuQuotaMicros, (cgroup?.memoryBytes ?? 0) / mebibyte];
};

function resized(pod: Pod, resources: ResourceRequirements): Pod {
  const containers = (pod.spec?.containers ?? []).map((one) => ({ ...one, resources }));
  const generation = (pod.metadata?.generation ?? 0) + 1;
  return { ...pod, metadata: { ...pod.metadata, generation }, spec: { ...pod.spec, containers } };
}

it('has the sum of its containers’ limits, follows a resize, and is removed with the pod', async () => {
  node = await DockerNode.start({ podPidsMax: 40 });
  const test = await node.kubelet();
  const { api } = test;
  const asks = (cpu: string, memory: string) => ({ requests: { cpu: '100m', memory: '8Mi' }, limits: { cpu, memory } });
  const uid =
    putPod(api, { name: 'p', container: { ...sleeper, resources: asks('200m', '32Mi') } }).metadata?.uid ?? '';
  await until('it runs', () => isReady(api, 'p'));
  expect(await limitsOf(uid)).toEqual([102, 20_000, 32]);
  const { sandboxes } = await node.runtime.pod({ uid, name: 'p', namespace: 'default' });
  const [folder = ''] = foldersOf(sandboxes[0]?.pid ?? 0);
  expect(folder).toMatch(new RegExp(`/kubepods[^ ]*burstable[^ ]*pod${uid.replaceAll('-', '.')}(.slice)?$`));
  expect(readFileSync(join(folder.replace('/cpuacct/', '/pids/'), 'pids.max'), 'utf8')).toBe('40\n');
  for (const [cpu, memory, expected] of [
    ['1', '64Mi', [102, 100_000, 64]],
    ['300m', '24Mi', [102, 30_000, 24]],
  ] as const) {
    api.put('pods', resized(podOf(api, 'p') ?? {}, asks(cpu, memory)));
    await expect.poll(() => limitsOf(uid)).toEqual(expected);
  }
  expect(statusOf(api, 'p').containerStatuses?.[0]?.restartCount).toBe(0);
  await node.end(test);
  await expect.poll(() => groupsLeft(uid)).toEqual([]);
});

/** A container that holds this much memory for as long as it runs. */
const hog = (name: string, mebibytes = 40) => ({
  name,
  image: busybox,
  imagePullPolicy: 'IfNotPresent',
  args: ['sh', '-c', `mkfifo /f; sleep 1000 < /f & exec dd if=/dev/zero of=/f bs=${mebibytes}M count=2`],
});

it('limits and accounts for the combined usage of its containers', async () => {
  node = await DockerNode.start();
  const test = await node.kubelet();
  const { api } = test;
  const limits = { cpu: '500m', memory: '128Mi' };
  const roomy = putPod(api, { name: 'roomy', spec: { containers: [hog('a'), hog('b')], resources: { limits } } });
  await until('both run', () => isReady(api, 'roomy'));
  const uid = roomy.metadata?.uid ?? '';
  const sandboxId = (await node.runtime.pod({ uid, name: '', namespace: '' })).sandboxes[0]?.id ?? '';
  await expect
    .poll(() => (node.runtime.podUsage(sandboxId)?.memory.workingSetBytes ?? 0) / mebibyte)
    .toBeGreaterThan(80);
  const summary = await test.kubelet.stats.answer(new URL('http://node/stats/summary?only_cpu_and_memory=true'));
  expect(JSON.parse(summary?.body ?? '').pods[0].memory.workingSetBytes).toBeGreaterThan(80 * mebibyte);
  const tight = { limits: { cpu: '500m', memory: '64Mi' } };
  putPod(api, { name: 'tight', spec: { restartPolicy: 'Never', containers: [hog('a'), hog('b')], resources: tight } });
  const killed = () =>
    statusOf(api, 'tight').containerStatuses?.filter(({ state }) => state?.terminated?.reason === 'OOMKilled').length;
  await until('one is one too many', () => killed() === 1);
  await systemClock.sleep(500);
  expect(killed()).toBe(1);
  await node.end(test);
});

it.runIf(onDocker)('is removed by the next kubelet when everything was killed at once', async () => {
  node = await DockerNode.start();
  const test = await node.kubelet();
  const uid = putPod(test.api, { name: 'p', container: sleeper }).metadata?.uid ?? '';
  await until('it runs', () => isReady(test.api, 'p'));
  await test.stop();
  const { sandboxes, containers } = await node.runtime.pod({ uid, name: 'p', namespace: 'default' });
  const ids = [...containers, ...sandboxes].map(({ id }) => id);
  await runCommand('docker', ['rm', '-f', ...ids]);
  expect(groupsLeft(uid)).not.toEqual([]);
  await node.runtime.prepare();
  await expect.poll(() => groupsLeft(uid)).toEqual([]);
});

it('belongs to a node that evicts before its pods have used up its share of the machine', async () => {
  node = await DockerNode.start({ memoryBytes: 200 * mebibyte });
  const thresholds = parseThresholds(['memory.available<100Mi']);
  const test = await node.kubelet({ config: { eviction: { thresholds, transitionMs: 0, softGraceMs: 0 } } });
  putPod(test.api, { name: 'greedy', spec: { containers: [hog('c', 110)] } });
  await until('it is evicted', () => statusOf(test.api, 'greedy').reason === 'Evicted', 30_000);
  expect(statusOf(test.api, 'greedy').message).toContain('The node was low on resource: memory.');
  await node.end(test);
});
