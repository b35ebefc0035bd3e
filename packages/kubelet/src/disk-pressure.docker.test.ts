// Evictions on a node that runs out of disk.
import { existsSync } from 'node:fs';
import { mkdtemp, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseThresholds } from './eviction/plan/eviction.ts';
import { runCommand } from './host/commands.ts';
import { DockerNode, removeNodeRules } from './testing/docker-node.ts';
import { containerOf, isReady, putPod, statusOf, until } from './testing/test-kubelet.ts';
import { podPaths } from './volumes/mount/paths.ts';

let node: DockerNode;
let rootDirectory: string;

beforeEach(async () => {
  node = await DockerNode.start();
  rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-small-disk-'));
  await runCommand('mount', ['-t', 'tmpfs', '-o', 'size=64m', 'small-disk', rootDirectory]);
});

afterEach(async () => {
  await node.cleanUp();
  await removeNodeRules();
  await runCommand('umount', ['--recursive', rootDirectory]).catch(() => undefined);
  await rm(rootDirectory, { recursive: true });
});

const writes = (mebibytes: number) => ({
  args: [
    'sh',
    '-c',
    `dd if=/dev/zero of=/v/file bs=1M count=${mebibytes}; trap "exit 0" TERM; while true; do sleep 0.1; done`,
  ],
  volumeMounts: [{ name: 'v', mountPath: '/v' }],
});
const volumes = [{ name: 'v', emptyDir: {} }];

it('a node under disk pressure evicts only the pod that fills the disk, and gets the space back', async () => {
  const eviction = { thresholds: parseThresholds(['nodefs.available<50%']), transitionMs: 0, softGraceMs: 0 };
  const test = await node.kubelet({ rootDirectory, config: { eviction } });
  const { api } = test;
  putPod(api, { name: 'modest', spec: { volumes }, container: writes(2) });
  const once = { restartPolicy: 'Never', volumes };
  const done = putPod(api, { name: 'done', spec: once, container: { ...writes(1), args: ['true'] } });
  await until(
    'one runs and one has ended',
    () => isReady(api, 'modest') && statusOf(api, 'done').phase === 'Succeeded',
  );
  // A terminated pod's volumes are released while its object still exists.
  const ofDone = podPaths(rootDirectory, done.metadata?.uid ?? '').volumes;
  await expect.poll(() => existsSync(ofDone)).toBe(false);
  putPod(api, { name: 'greedy', spec: { volumes }, container: writes(40) });
  await until('who fills the disk is evicted', () => statusOf(api, 'greedy').reason === 'Evicted', 30_000);
  expect(statusOf(api, 'greedy').message).toContain('The node was low on resource: ephemeral-storage.');
  const freeShare = async () => {
    const { bavail, blocks } = await statfs(rootDirectory);
    return bavail / blocks;
  };
  await expect.poll(freeShare).toBeGreaterThan(0.9);
  // Containers of terminated pods are removed first. Their statuses stay.
  expect((await node.runtime.list()).map(({ name }) => name)).not.toContain('done');
  expect(containerOf(api, 'done')?.state?.terminated?.reason).toBe('Completed');
  await systemClock.sleep(11_000);
  expect(isReady(api, 'modest')).toBe(true);
  await node.end(test);
});

it('a pod that writes more than its limits allow is evicted', async () => {
  const test = await node.kubelet({ rootDirectory });
  const { api } = test;
  const limited = [{ name: 'v', emptyDir: { sizeLimit: '1Mi' } }];
  putPod(api, { name: 'volume', spec: { volumes: limited }, container: writes(3) });
  const resources = { limits: { 'ephemeral-storage': '1Mi' } };
  const layer = { args: ['sh', '-c', 'dd if=/dev/zero of=/file bs=1M count=3; sleep 1000'] };
  putPod(api, { name: 'layer', container: { ...layer, resources } });
  const reasons = () => ['volume', 'layer'].map((name) => statusOf(api, name).reason);
  // The measurement from before the write is cached for a minute.
  await until('both are evicted', () => reasons().every((reason) => reason === 'Evicted'), 100_000);
  expect(statusOf(api, 'volume').message).toBe('Usage of EmptyDir volume "v" exceeds the limit "1Mi". ');
  expect(statusOf(api, 'layer').message).toBe(
    'Pod ephemeral local storage usage exceeds the total limit of containers 1Mi. ',
  );
  await node.end(test);
});
