// Images as volumes, on a real engine.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { runCommand } from './host/commands.ts';
import { busybox, DockerNode, removeNodeRules } from './testing/docker-node.ts';
import { containerOf, isReady, putPod, type TestKubelet, until } from './testing/test-kubelet.ts';
import { unpackImage } from './volumes/image-archive.ts';
import { mountLayers } from './volumes/image-volume.ts';
import { unmountBelow } from './volumes/mount/mounts.ts';

const data = 'wherry-test/data:1';
let node: DockerNode;

/** Of two layers, the second of which hides and replaces files of the first. */
beforeAll(async () => {
  node = await DockerNode.start();
  const docker = (...args: readonly string[]) => runCommand('docker', args, { timeoutMs: 30_000 });
  const layer = async (from: string, to: string, script: string) => {
    await docker('run', '--name', 'wherry-test-layer', '--network', 'none', from, 'sh', '-c', script);
    await docker('commit', 'wherry-test-layer', to);
    await docker('rm', 'wherry-test-layer');
  };
  await layer(busybox, data, 'mkdir /part; echo 1 > /part/file; echo 1 > /changed; echo 1 > /removed');
  await layer(data, data, 'echo 2 > /changed; rm /removed');
});
afterEach(() => node.cleanUp());
afterAll(async () => {
  await runCommand('docker', ['rmi', '-f', data]);
  await removeNodeRules();
});

const events = ({ api }: TestKubelet) => api.list('events').map(({ reason, message }) => `${reason}: ${message}`);

it('mounts an image’s files read-only, whole or by subPath', async () => {
  const test = await node.kubelet();
  const { api } = test;
  const script = `cat /v/changed /p/file; ls /v; echo x > /v/new; /v/busybox echo ran; /one/busybox echo ran; echo end; sleep 100`;
  putPod(api, {
    name: 'reader',
    spec: {
      volumes: [
        { name: 'v', image: { reference: data, pullPolicy: 'IfNotPresent' } },
        { name: 'one', image: { reference: busybox, pullPolicy: 'Never' } },
      ],
    },
    container: {
      args: ['sh', '-c', script],
      volumeMounts: [
        { name: 'v', mountPath: '/v' },
        { name: 'v', mountPath: '/p', subPath: 'part', readOnly: true },
        { name: 'one', mountPath: '/one' },
      ],
    },
  });
  await until('it runs', () => isReady(api, 'reader'));
  const log = await node.log(test, 'reader', 'end');
  // Errors arrive on another pipe, interleaved.
  expect(log.match(/^\d$/gm)).toEqual(['2', '1']);
  expect(log).not.toContain('removed');
  expect(log).toContain('Read-only file system');
  expect(log.match(/^ran$/gm)).toHaveLength(2);
  expect(events(test)).toContain(
    `Pulled: Container image "${data}" already present on machine and can be accessed by the pod`,
  );
  const image = await node.runtime.image(data);
  expect(node.runtime.pinnedImages).toContain(image?.id);
  await expect(node.runtime.removeImage(image?.id ?? '')).rejects.toThrow('is being used');
  // The pin must survive a kubelet restart.
  await node.runtime.prepare();
  await node.end(test);
  await expect.poll(() => node.runtime.pinnedImages).not.toContain(image?.id);
  expect(readFileSync('/proc/self/mounts', 'utf8')).not.toContain('kubernetes.io~image');
});

it('gets the same files from an archive, for engines that expose no layers', async () => {
  const id = (await node.runtime.image(data))?.id ?? '';
  const folder = mkdtempSync(join(tmpdir(), 'wherry-image-'));
  const [mounted, copied] = ['mounted', 'copied'].map((name) => join(folder, name)) as [string, string];
  try {
    const { layers, archive } = await node.runtime.holdImage('u', 'v', id);
    await unpackImage(await archive(), copied);
    expect(await runCommand('ls', ['-A', copied])).toBe('busybox\nchanged\npart\n');
    expect(readFileSync(join(copied, 'changed'), 'utf8')).toBe('2\n');
    const driver = await runCommand('docker', ['info', '--format', '{{.Driver}}']);
    expect(layers !== undefined).toBe(driver.trim() === 'overlay2');
    if (layers === undefined) {
      return;
    }
    await mountLayers(runCommand, layers, mounted);
    await runCommand('diff', ['--recursive', '--no-dereference', mounted, copied]);
  } finally {
    await node.runtime.releaseImages('u');
    await unmountBelow(runCommand, folder);
    rmSync(folder, { recursive: true });
  }
});

it('keeps a container waiting for an image that cannot be pulled, with the reason', async () => {
  const test = await node.kubelet();
  putPod(test.api, {
    name: 'waiting',
    spec: { volumes: [{ name: 'v', image: { reference: 'wherry-test/none:1', pullPolicy: 'Never' } }] },
    container: { args: ['true'], volumeMounts: [{ name: 'v', mountPath: '/v' }] },
  });
  const message = 'Container image "wherry-test/none:1" is not present with pull policy of Never';
  await until('it says why', () => containerOf(test.api, 'waiting')?.state?.waiting?.message === message);
  expect(containerOf(test.api, 'waiting')?.state?.waiting?.reason).toBe('ErrImageNeverPull');
  await expect.poll(() => events(test)).toContain('Failed: Error: ErrImageNeverPull');
  await node.end(test);
});

it('keeps the files of a volume when its image is removed from the engine', async () => {
  const docker = (...args: readonly string[]) => runCommand('docker', args, { timeoutMs: 30_000 });
  const image = 'wherry-test/removed:1';
  await docker('run', '--name', 'wherry-test-layer', '--network', 'none', data, 'sh', '-c', 'echo kept > /own');
  await docker('commit', 'wherry-test-layer', image);
  await docker('rm', 'wherry-test-layer');
  const test = await node.kubelet();
  putPod(test.api, {
    name: 'reader',
    spec: { volumes: [{ name: 'v', image: { reference: image, pullPolicy: 'Never' } }] },
    container: { args: ['sleep', '100'], volumeMounts: [{ name: 'v', mountPath: '/v' }] },
  });
  await until('it runs', () => isReady(test.api, 'reader'));
  await docker('rm', (await docker('ps', '-aq', '--filter', `ancestor=${image}`)).trim());
  await docker('rmi', image);
  const id = containerOf(test.api, 'reader')?.containerID?.replace('docker://', '') ?? '';
  expect(await docker('exec', id, '/busybox', 'sh', '-c', 'cat /v/own /v/changed /v/removed 2>/dev/null; true')).toBe(
    'kept\n2\n',
  );
  await node.end(test);
});
