import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Container, Pod } from '@wherry/api';
import { Scope, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type DevicePlugin, startDevicePlugin } from '../testing/device-plugin.ts';
import { DeviceManager } from './device-manager.ts';

const GPU = 'example.com/gpu';

let rootDirectory: string;
let scope: Scope;
let over: Set<string>;
let plugins: DevicePlugin[];

beforeEach(async () => {
  rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-'));
  scope = new Scope('test', silentLogger);
  over = new Set();
  plugins = [];
});
afterEach(async () => {
  await scope.close();
  for (const plugin of plugins) {
    plugin.stop();
  }
  await rm(rootDirectory, { recursive: true, force: true });
});

async function manager(): Promise<DeviceManager> {
  const isOver = (uid: string) => over.has(uid);
  const made = new DeviceManager({ rootDirectory, isOver, clock: stallFreeClock, logger: silentLogger, scope });
  await made.start();
  return made;
}

async function startPlugin(devices: Readonly<Record<string, string>>, version?: string): Promise<DevicePlugin> {
  const plugin = await startDevicePlugin(rootDirectory, GPU, devices, version);
  plugins.push(plugin);
  return plugin;
}

const container = (name: string, count: number): Container => ({ name, resources: { limits: { [GPU]: `${count}` } } });
const pod = (uid: string, initContainers: readonly Container[] = []): Pod => ({
  metadata: { uid },
  spec: { containers: [], initContainers },
});

it('tracks a plugin’s devices, and assigns each to one container only', async () => {
  const devices = await manager();
  await startPlugin({ a: 'Healthy', b: 'Healthy', c: 'Unhealthy' });
  await expect.poll(() => devices.amounts).toEqual({ [GPU]: { capacity: 3, allocatable: 2 } });
  const first = await devices.allocate(pod('p1'), container('main', 1));
  expect(first).toEqual({
    // The plugin prefers the last.
    environment: new Map([
      ['GPUS', 'b'],
      ['MODE', 'fast'],
    ]),
    mounts: [
      { hostPath: join(rootDirectory, 'gpu'), containerPath: '/lib/gpu', readOnly: true, propagation: 'private' },
    ],
    devices: [{ hostPath: '/dev/null', containerPath: '/dev/b', readOnly: false }],
    cdiDevices: [],
    annotations: {},
  });
  expect(await devices.allocate(pod('p1'), container('main', 1))).toEqual(first);
  await expect(devices.allocate(pod('p2'), container('main', 2))).rejects.toThrow(
    `requested number of devices unavailable for ${GPU}. Requested: 2, Available: 1`,
  );
  over.add('p1');
  expect((await devices.allocate(pod('p2'), container('main', 2))).environment.get('GPUS')?.split(',').sort()).toEqual([
    'a',
    'b',
  ]);
  expect((await devices.allocate(pod('p3'), { name: 'none' })).devices).toEqual([]);
});

it('reuses the devices of init containers for later containers', async () => {
  const devices = await manager();
  await startPlugin({ a: 'Healthy' });
  await expect.poll(() => devices.amounts[GPU]?.allocatable).toBe(1);
  const own = pod('p1', [container('first', 1)]);
  for (const name of ['first', 'main']) {
    expect((await devices.allocate(own, container(name, 1))).environment.get('GPUS')).toBe('a');
  }
  await expect(devices.allocate(own, container('other', 1))).rejects.toThrow('Available: 0');
});

it('keeps assignments across a restart, and makes containers wait until the plugin is back', async () => {
  const before = await manager();
  const plugin = await startPlugin({ a: 'Healthy', b: 'Healthy' });
  await expect.poll(() => before.amounts[GPU]?.allocatable).toBe(2);
  await before.allocate(pod('p1'), container('main', 1));
  plugin.list({ a: 'Unhealthy', b: 'Healthy' });
  await expect.poll(() => before.amounts[GPU]?.allocatable).toBe(1);
  plugin.stop();
  await expect.poll(() => before.amounts[GPU]).toEqual({ capacity: 2, allocatable: 0 });
  await scope.close();
  scope = new Scope('test', silentLogger);
  const after = await manager();
  await expect(after.allocate(pod('p2'), container('main', 1))).rejects.toThrow('no registered device plugin');
  await startPlugin({ a: 'Healthy', b: 'Healthy' });
  await expect.poll(() => after.amounts[GPU]?.allocatable).toBe(2);
  expect((await after.allocate(pod('p2'), container('main', 1))).environment.get('GPUS')).toBe('a');
  expect((await after.allocate(pod('p1'), container('main', 1))).environment.get('GPUS')).toBe('b');
});

it('rejects plugins of another version with upstream’s message', async () => {
  await manager();
  await expect(startPlugin({}, 'v1alpha')).rejects.toThrow('requested API version v1alpha is not supported by kubelet');
});

it('disables plugins when the path is too long for a socket', async () => {
  const folder = join(rootDirectory, 'x'.repeat(120));
  const options = { isOver: () => false, clock: stallFreeClock, logger: silentLogger, scope };
  const devices = new DeviceManager({ ...options, rootDirectory: folder });
  await devices.start();
  expect(devices.amounts).toEqual({});
});
