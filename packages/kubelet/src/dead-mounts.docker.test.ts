// Unresponsive file systems: FUSE mounts without a server, on which every call blocks forever.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { afterAll, afterEach, beforeEach, expect, it } from 'vitest';
import { runCommand } from './host/commands.ts';
import { VolumeMeter } from './stats/volume-meter.ts';
import { DockerNode, removeNodeRules } from './testing/docker-node.ts';
import { isReady, podOf, putPod, until } from './testing/test-kubelet.ts';
import { podPaths } from './volumes/mount/paths.ts';

let node: DockerNode;
const mounted: { readonly path: string; readonly connection: number }[] = [];

async function mountDead(path: string): Promise<void> {
  const connection = openSync('/dev/fuse', 'r+');
  mounted.push({ path, connection });
  const options = 'fd=3,rootmode=40000,user_id=0,group_id=0';
  const stdio = ['ignore', 'ignore', 'inherit', connection] as const;
  const mount = spawn('mount', ['-i', '-t', 'fuse', '-o', options, 'dead', path], { stdio: [...stdio] });
  expect(await once(mount, 'exit')).toEqual([0, null]);
}

beforeEach(async () => {
  node = await DockerNode.start();
});
afterEach(async () => {
  for (const { path, connection } of mounted.splice(0)) {
    // Closing the server's end fails all blocked calls.
    closeSync(connection);
    await runCommand('umount', ['--force', path]).catch(() => undefined);
  }
  await node.cleanUp();
});
afterAll(removeNodeRules);

const sleeper = { args: ['sh', '-c', 'trap "exit 0" TERM; while true; do sleep 0.1; done'] };

it('block only the pods that use them', async () => {
  const dead = mkdtempSync(join(tmpdir(), 'wherry-dead-'));
  await mountDead(dead);
  const test = await node.kubelet();
  const { api } = test;
  // More than the process has threads.
  const names = [1, 2, 3, 4, 5, 6].map((index) => `stuck-${index}`);
  for (const name of names) {
    const spec = { volumes: [{ name: 'v', hostPath: { path: dead } }] };
    putPod(api, { name, spec, container: { ...sleeper, volumeMounts: [{ name: 'v', mountPath: '/v' }] } });
  }
  await systemClock.sleep(500);
  putPod(api, { name: 'well', container: sleeper });
  // Blocked threads would stay blocked until the unmount, so the limit only has to allow for a busy engine.
  await until('another pod runs', () => isReady(api, 'well'), 20_000);
  const words = `MountVolume.SetUp failed for volume "v" : the file system of ${dead} does not answer`;
  const told = () => api.list('events').filter(({ message }) => message === words);
  await until('they know why they wait', () => told().length === names.length, 15_000);
  const meter = new VolumeMeter(runCommand, systemClock);
  expect(await meter.measure(dead)).toBeUndefined();
  expect(await meter.measure('/etc')).toMatchObject({ use: { inodes: expect.any(Number) } });
  await node.end(test);
  await runCommand('umount', ['--force', dead]);
  rmdirSync(dead);
});

it('are unmounted with the pod that has them', async () => {
  const test = await node.kubelet();
  const spec = { volumes: [{ name: 'v', emptyDir: {} }] };
  const volumeMounts = [{ name: 'v', mountPath: '/v' }];
  const pod = putPod(test.api, { name: 'driver', spec, container: { ...sleeper, volumeMounts } });
  await until('it runs', () => isReady(test.api, 'driver'));
  const paths = podPaths(test.rootDirectory, pod.metadata?.uid ?? '');
  const point = join(paths.volume('empty-dir', 'v'), 'mount');
  mkdirSync(point);
  await mountDead(point);
  test.api.delete('pods', 'default', 'driver', 1);
  await until('it is gone', () => podOf(test.api, 'driver') === undefined && !existsSync(paths.root), 30_000);
});
