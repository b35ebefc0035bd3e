import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { podPaths } from '../volumes/mount/paths.ts';
import { type NodeDisks, podDisks } from './pod-disks.ts';

it('a persistent volume that is slow to measure does not delay the response', async () => {
  const disks = {
    rootDirectory: '/not/there',
    persistent: () => new Map([['data', { path: '/large', kind: 'files', readOnly: false }]]),
    volumes: { measure: () => new Promise<never>(() => undefined) },
    clock: systemClock,
  } as unknown as NodeDisks;
  const pod = { metadata: { uid: 'u' }, spec: { containers: [] } };
  const found = await podDisks({ pod, containers: [], total: undefined, interfaces: [] }, disks);
  expect(found.volumes).toEqual([]);
});

it.each([
  ['empty-dir', { emptyDir: {} }, 100],
  ['configmap', { configMap: { name: 'a' } }, 100],
  ['empty-dir', { emptyDir: { medium: 'Memory' } }, 0],
  ['downward-api', { downwardAPI: {} }, 0],
])('a volume of the plugin %s with the source %j adds %i bytes of ephemeral storage', async (plugin, source, bytes) => {
  const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-disks-'));
  onTestFinished(() => rm(rootDirectory, { recursive: true }));
  await mkdir(podPaths(rootDirectory, 'u').volume(plugin, 'v'), { recursive: true });
  const usage = { use: async () => ({ bytes: 100, inodes: 1 }) };
  const disks = { rootDirectory, persistent: () => new Map(), usage } as unknown as NodeDisks;
  const pod = { metadata: { uid: 'u' }, spec: { containers: [], volumes: [{ name: 'v', ...source }] } };
  const found = await podDisks({ pod, containers: [], total: undefined, interfaces: [] }, disks);
  expect(found.ephemeral.bytes).toBe(bytes);
});
