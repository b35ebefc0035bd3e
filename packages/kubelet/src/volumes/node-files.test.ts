import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { prepareNodeFolder } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { realPath } from '../plugins/node-paths.ts';
import { NodeFiles } from './node-files.ts';

let top: string;
let own: string;
let files: NodeFiles;

beforeEach(async () => {
  top = realpathSync(mkdtempSync(join(tmpdir(), 'wherry-node-files-')));
  own = join(top, 'node/host-paths');
  for (const folder of ['private', 'shared', 'vendor', 'engine', 'node/log']) {
    mkdirSync(join(top, folder), { recursive: true });
  }
  files = new NodeFiles({
    rootDirectory: join(top, 'node'),
    logDirectory: join(top, 'node/log'),
    runtime: { kind: 'docker', socket: join(top, 'engine') },
    sharedFolders: [`${top}/shared:/src`, `${top}/vendor:/src/lib/vendor`, `${top}/vendor:/var/log/app/old`],
    clusterFolders: ['../local-path'],
  });
  await prepareNodeFolder(join(top, 'node'), 'node-1');
  symlinkSync(join(top, 'private'), join(own, 'absolute'));
  symlinkSync('../../private', join(own, 'relative'));
  symlinkSync(join(top, 'private'), join(top, 'shared/out'));
  symlinkSync('loop', join(own, 'loop'));
});
afterEach(() => rmSync(top, { recursive: true }));

const filled = (path: string): string => path.replace('OWN', own).replace('TOP', top);

it.each([
  ['/data', 'OWN/data', false],
  ['TOP/private', 'OWNTOP/private', false],
  ['/../../private', 'OWN/private', false],
  ['/absolute/file', 'OWNTOP/private/file', false],
  ['/relative', 'OWN/private', false],
  ['/src/out', 'OWNTOP/private', false],
  ['/src/../private', 'OWN/private', false],
  ['/src/app', 'TOP/shared/app', false],
  ['/var/lib/kubelet/plugins', 'TOP/node/plugins', false],
  ['/var/lib/kubelet/host-paths/absolute', 'OWNTOP/private', false],
  ['/var/log/app', 'TOP/node/log/app', false],
  ['TOP/local-path/pvc-1', 'TOP/local-path/pvc-1', false],
  ['/var/run/docker.sock', 'TOP/engine', true],
  ['/etc/cni/net.d', 'OWN/etc/cni/net.d', false],
  ['/dev/null', '/dev/null', false],
  ['/dev/shm/x', 'OWN/dev/shm/x', false],
  ['/usr/bin', '/usr/bin', true],
  ['/usr/bin/not-on-the-machine', 'OWN/usr/bin/not-on-the-machine', false],
])('%s of the node is %s, read-only: %s', async (asked, path, readOnly) => {
  expect(await files.locate(filled(asked))).toMatchObject({ path: filled(path), readOnly });
});

it.runIf(process.platform === 'linux')('the root of a process is the root of the node', async () => {
  expect((await files.locate(`/proc/self/root${top}/private`)).path).toBe(`${own}${top}/private`);
});

it('refuses a loop of links', async () => {
  await expect(files.locate('/loop')).rejects.toThrow('stat /loop: too many levels of symbolic links');
});

it('shows the other places inside a volume of /, each with a mount point', async () => {
  const { path, parts = [] } = await files.locate('/');
  expect(path).toBe(own);
  expect(parts).toEqual(
    expect.arrayContaining([
      { subPath: 'dev', path: '/dev', readOnly: true, isSystem: false },
      { subPath: 'usr/bin', path: '/usr/bin', readOnly: true, isSystem: true },
      { subPath: 'var/lib/kubelet', path: join(top, 'node'), readOnly: false, isSystem: false },
      { subPath: 'src', path: join(top, 'shared'), readOnly: false, isSystem: false },
    ]),
  );
  expect(statSync(join(own, 'var/lib/kubelet')).isDirectory()).toBe(true);
  expect(statSync(join(own, 'tmp')).mode & 0o7777).toBe(0o1777);
});

it.runIf(process.platform === 'linux').each([
  ['/', 'dev/shm'],
  ['/dev', 'shm'],
])("a volume of %s has the node's shared memory at %s, also after that was deleted", async (asked, subPath) => {
  rmSync(join(own, 'dev'), { recursive: true });
  const { parts } = await files.locate(asked);
  expect(parts).toContainEqual({ subPath, path: join(own, 'dev/shm'), readOnly: false, isSystem: false });
});

it.each([
  ['/', 'src/lib/vendor', 'shared/lib/vendor'],
  ['/src', 'lib/vendor', 'shared/lib/vendor'],
  ['/var/log', 'app/old', 'node/log/app/old'],
])('a volume of %s shows a folder of the user at %s, inside another place', async (asked, subPath, point) => {
  const { parts } = await files.locate(asked);
  expect(parts).toContainEqual({ subPath, path: join(top, 'vendor'), readOnly: false, isSystem: false });
  expect(statSync(join(top, point)).isDirectory()).toBe(true);
});

it.each(['/src', '/src/app', '/'])('a volume of %s fails if the folder of the user has gone', async (asked) => {
  rmSync(join(top, 'shared'), { recursive: true });
  await expect(files.locate(asked)).rejects.toThrow(`/src of the node is the folder ${top}/shared of its machine`);
});

it('makes no mount point through a link', async () => {
  rmSync(join(own, 'usr'), { recursive: true });
  symlinkSync(join(top, 'private'), join(own, 'usr'));
  await files.locate('/');
  expect(readdirSync(join(top, 'private'))).toEqual([]);
});

it('finds what a plugin has made through a volume', async () => {
  mkdirSync((await files.locate('/opt/driver')).path);
  const found = ['/opt/driver', '/opt/other', '/dev'].map((path) => realPath(path, join(top, 'node')));
  expect(found).toEqual([join(own, 'opt/driver'), '/opt/other', '/dev']);
});
