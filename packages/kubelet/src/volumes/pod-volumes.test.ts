import { chmod, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Pod } from '@wherry/api';
import { createMetrics, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import type { HostVolume } from './mount/host-volume.ts';
import { podPaths, podsRoot, secretRoot } from './mount/paths.ts';
import { DiskVolumes, type DiskVolumesOptions } from './pod-volumes.ts';

it('DiskVolumes leaves no work behind when one of several volumes cannot be made', async () => {
  const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-volumes-'));
  const slow = Promise.withResolvers<HostVolume>();
  const asked = Promise.withResolvers<void>();
  const persistentVolumes = {
    setUp: () => {
      asked.resolve();
      return slow.promise;
    },
  };
  const sources = { allocatable: () => ({ cpuMillis: 0, memoryBytes: 0, ephemeralStorageBytes: 0 }) };
  const options = {
    rootDirectory,
    persistentVolumes,
    sources,
    clock: new VirtualClock(),
    logger: silentLogger,
    metrics: createMetrics(),
  };
  const volumes = new DiskVolumes(options as unknown as DiskVolumesOptions);
  const mounts = ['bad', 'slow'].map((name) => ({ name, mountPath: `/${name}` }));
  const pod: Pod = {
    metadata: { uid: 'u' },
    spec: {
      containers: [{ name: 'c', volumeMounts: mounts }],
      volumes: [
        { name: 'bad', emptyDir: { medium: 'Stone' } },
        { name: 'slow', csi: { driver: 'd' } },
      ],
    },
  };
  let isSettled = false;
  const made = volumes.setUp(pod, 0).finally(() => {
    isSettled = true;
  });
  await asked.promise;
  await new Promise((later) => setTimeout(later, 50));
  expect(isSettled).toBe(false);
  slow.resolve({ path: '/v', kind: 'files', readOnly: false });
  const { ready, failures } = await made;
  expect([...ready.keys()]).toEqual(['slow']);
  expect(failures.map(({ message }) => message)).toEqual([
    'MountVolume.SetUp failed for volume "bad" : unknown storage medium "Stone"',
  ]);
  await rm(rootDirectory, { recursive: true });
});

async function configMapVolume(items: readonly { key: string; path: string }[]) {
  const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-volumes-'));
  onTestFinished(() => rm(rootDirectory, { recursive: true }));
  const sources = { references: { configMap: async () => ({ data: { a: '1' } }) } };
  const volumes = new DiskVolumes({
    rootDirectory,
    sources,
    clock: new VirtualClock(),
    metrics: createMetrics(),
  } as unknown as DiskVolumesOptions);
  const containers = [{ name: 'c', volumeMounts: [{ name: 'v', mountPath: '/v' }] }];
  const pod = {
    metadata: { uid: 'u' },
    spec: { containers, volumes: [{ name: 'v', configMap: { name: 'm', items } }] },
  };
  return { setUp: () => volumes.setUp(pod, 0), path: podPaths(rootDirectory, 'u').volume('configmap', 'v') };
}

it.runIf(process.platform === 'linux').each([
  ["where upstream has it, on a tmpfs, under upstream's name", true, undefined, 'own', ['mount']],
  ['where the official kubelet has written it', true, 'own', 'own', []],
  ['where a kubelet without --adopt-pods has written it', true, 'shared', 'shared', []],
  ['on the shared tmpfs otherwise', false, undefined, 'shared', []],
])('DiskVolumes keeps a Secret %s', async (_, hasUpstreamFiles, before, expected, commands) => {
  const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-volumes-'));
  onTestFinished(() => rm(rootDirectory, { recursive: true }));
  const places = {
    own: join(rootDirectory, 'pods/u/volumes/kubernetes.io~secret/v'),
    shared: join(secretRoot(rootDirectory), 'u/v'),
  };
  if (before !== undefined) {
    await mkdir(join(places[before], '..old'), { recursive: true });
    await symlink('..old', join(places[before], '..data'));
  }
  const ran = [];
  const volumes = new DiskVolumes({
    rootDirectory,
    hasUpstreamFiles,
    sources: { references: { secret: async () => ({ data: { a: btoa('new') } }) } },
    run: async (program) => ran.push(program),
    clock: new VirtualClock(),
    metrics: createMetrics(),
  });
  const containers = [{ name: 'c', volumeMounts: [{ name: 'v', mountPath: '/v' }] }];
  const pod = { metadata: { uid: 'u' }, spec: { containers, volumes: [{ name: 'v', secret: { secretName: 's' } }] } };
  expect((await volumes.setUp(pod, 0)).ready.get('v').path).toBe(places[expected]);
  expect(await readFile(join(places[expected], 'a'), 'utf8')).toBe('new');
  expect(ran).toEqual(commands);
});

it('DiskVolumes completes the symlinks of a write that was interrupted after the switch of ..data', async () => {
  const { setUp, path } = await configMapVolume([]);
  await setUp();
  const before = await readdir(path);
  await rm(join(path, 'a'));
  await setUp();
  expect(await readFile(join(path, 'a'), 'utf8')).toBe('1');
  expect(await readdir(path)).toEqual(before);
});

it('DiskVolumes undoes no chmod: a file has its mode again only with new contents, and the folders never', async () => {
  const { setUp, path } = await configMapVolume([]);
  const paths = [dirname(path), path, join(path, 'a')];
  const modes = () => Promise.all(paths.map(async (one) => (await stat(one)).mode & 0o777));
  await setUp();
  await Promise.all(paths.map((one) => chmod(one, 0o700)));
  await setUp();
  expect(await modes()).toEqual([0o700, 0o700, 0o700]);
  await writeFile(join(path, 'a'), 'changed');
  await setUp();
  expect(await modes()).toEqual([0o700, 0o700, 0o644]);
});

it('DiskVolumes keeps nothing of a write that fails', async () => {
  const { setUp, path } = await configMapVolume(['x', 'x/y'].map((path) => ({ key: 'a', path })));
  expect((await setUp()).failures[0].message).toMatch(/: open \S+\/x: is a directory$/);
  expect(await readdir(path)).toEqual([]);
});

it.runIf(process.platform === 'linux')(
  "DiskVolumes releases a pod's local disks while a CSI volume is stuck",
  async () => {
    const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-volumes-'));
    onTestFinished(() => rm(rootDirectory, { recursive: true }));
    const paths = podPaths(rootDirectory, 'u');
    for (const plugin of ['csi', 'local-volume']) {
      await mkdir(paths.volume(plugin, 'pv'), { recursive: true });
    }
    const persistentVolumes = { tearDown: () => Promise.reject(new Error('not unpublished')) };
    const volumes = new DiskVolumes({
      rootDirectory,
      persistentVolumes,
      clock: new VirtualClock(),
      metrics: createMetrics(),
    });
    await expect(volumes.tearDown('u')).rejects.toThrow('not unpublished');
    expect(await readdir(paths.volumes)).toEqual(['kubernetes.io~csi']);
  },
);

it('DiskVolumes takes neither a file nor a link for the directory of a pod', async () => {
  const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-volumes-'));
  onTestFinished(() => rm(rootDirectory, { recursive: true }));
  const pods = podsRoot(rootDirectory);
  for (const folder of [join(pods, 'uid'), secretRoot(rootDirectory)]) {
    await mkdir(folder, { recursive: true });
  }
  await writeFile(join(pods, 'notes.txt'), 'text');
  await symlink('uid', join(pods, 'link'));
  const options = { rootDirectory, clock: new VirtualClock(), metrics: createMetrics() };
  expect(await new DiskVolumes(options as unknown as DiskVolumesOptions).pods()).toEqual(['uid']);
});
