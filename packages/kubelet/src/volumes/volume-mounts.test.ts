import fs, { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { files } from './mount/host-volume.ts';
import { mountTable } from './mount/mounts.ts';
import { podPaths } from './mount/paths.ts';
import { volumeMounts } from './volume-mounts.ts';

/**
 * Gives the kubelet a mount table with a FUSE file system.
 * @returns how often it was read
 */
function countReads() {
  const table = '1 0 8:1 / / rw shared:1 - ext4 /dev/a rw\n2 1 0:9 / /fuse rw - fuse.lxcfs lxcfs rw\n';
  let reads = 0;
  for (const [module, name] of [
    [fs, 'readFileSync'],
    [fs.promises, 'readFile'],
  ]) {
    const read = module[name];
    vi.spyOn(module, name).mockImplementation((path, ...rest) => {
      if (path !== '/proc/self/mountinfo') {
        return read(path, ...rest);
      }
      reads++;
      return table;
    });
  }
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
  return () => reads;
}

it.runIf(process.platform === 'linux')('50 mounts cost one read of the mount table and one check', async () => {
  const root = mkdtempSync(join(tmpdir(), 'wherry-mounts-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const names = Array.from({ length: 50 }, (_, index) => `v${index}`);
  for (const name of names) {
    mkdirSync(join(root, name));
  }
  const kinds = [{}, { subPath: 'part' }, { mountPropagation: 'HostToContainer' }];
  const mounts = names.map((name, index) => ({ name, mountPath: `/${name}`, ...kinds[index % 3] }));
  const programs = [];
  const reads = countReads();
  const made = await volumeMounts({
    container: { name: 'c', volumeMounts: mounts },
    volumes: new Map(names.map((name) => [name, files(join(root, name))])),
    paths: podPaths(root, 'u'),
    run: async (program) => String(programs.push(program)),
  });
  expect(made.slice(0, 3).map(({ propagation }) => propagation)).toEqual(['private', 'private', 'rslave']);
  expect([made.length, reads(), programs.filter((program) => program !== 'mount')]).toEqual([50, 1, ['stat']]);
});

it('callers share a read of the mount table, but none that is older than their call', async () => {
  const reads = countReads();
  await Promise.all([mountTable(), mountTable(), mountTable()]);
  expect(reads()).toBe(1);
  await mountTable();
  expect(reads()).toBe(2);
});

it.runIf(process.platform === 'linux')('a volume that has gone since its set-up is not made anew', async () => {
  const mount = (volume) =>
    volumeMounts({
      container: { name: 'c', volumeMounts: [{ name: 'data', mountPath: '/data' }] },
      volumes: new Map([['data', volume]]),
      paths: podPaths(tmpdir(), 'u'),
    });
  await expect(mount(files('/no/such/folder'))).rejects.toThrow(
    'cannot mount volume "data": path "/no/such/folder" does not exist',
  );
  expect(await mount({ ...files('/no/such/folder'), mayBeMissing: true })).toHaveLength(1);
});

it.runIf(process.platform === 'linux').each([
  [[{ mountPath: '/host' }], ['/host rw private', '/host/dev rw private', '/host/usr/bin ro private']],
  [[{ mountPath: '/host', readOnly: true }], ['/host ro private', '/host/dev ro private', '/host/usr/bin ro private']],
  [
    [{ mountPath: '/host', mountPropagation: 'Bidirectional' }],
    ['/host rw rslave', '/host/dev rw rshared', '/host/usr/bin ro rslave'],
  ],
  [[{ mountPath: '/bin', subPath: 'usr/bin' }], ['/bin ro private']],
  [
    [{ mountPath: '/host' }, { name: 'plain', mountPath: '/host/usr' }],
    ['/host rw private', '/host/dev rw private', '/host/usr rw private'],
  ],
])('the mounts %j of a volume with parts give %j', async (wanted, expected) => {
  countReads();
  const parts = [
    { subPath: 'dev', path: '/dev', readOnly: false },
    { subPath: 'usr/bin', path: '/usr/bin', readOnly: true },
  ];
  const made = await volumeMounts({
    container: { name: 'c', volumeMounts: wanted.map((mount) => ({ name: 'root', ...mount })) },
    volumes: new Map([
      ['root', { ...files(tmpdir()), parts }],
      ['plain', files(tmpdir())],
    ]),
    paths: podPaths(tmpdir(), 'u'),
    run: async () => '',
    lookUp: () => undefined,
  });
  const shown = made.map((mount) => `${mount.containerPath} ${mount.readOnly ? 'ro' : 'rw'} ${mount.propagation}`);
  expect(shown).toEqual(expected);
});

it.runIf(process.platform === 'linux')('a part that has parts does not propagate them to the machine', async () => {
  countReads();
  const parts = [
    { subPath: 'sys', path: '/sys', readOnly: false },
    { subPath: 'sys/own', path: tmpdir(), readOnly: false },
  ];
  const mount = (options) =>
    volumeMounts({
      container: {
        name: 'c',
        volumeMounts: [{ name: 'root', mountPath: '/host', mountPropagation: 'Bidirectional', ...options }],
      },
      volumes: new Map([['root', { ...files(tmpdir()), parts }]]),
      paths: podPaths(tmpdir(), 'u'),
      run: async () => '',
    });
  const shown = (mounts) => mounts.map(({ containerPath, propagation }) => `${containerPath} ${propagation}`);
  expect(shown(await mount({}))).toEqual(['/host rslave', '/host/sys rslave', '/host/sys/own rshared']);
  expect(shown(await mount({ subPath: 'sys' }))).toEqual(['/host rslave', '/host/own rshared']);
});
