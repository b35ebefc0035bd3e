// A folder with a mount below it stands for the machine's system. A recursive bind stands for a container's runtime.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCommand } from '../host/commands.ts';
import { localVolume } from './local-volume.ts';
import { files } from './mount/host-volume.ts';
import { podPaths } from './mount/paths.ts';
import { volumeMounts } from './volume-mounts.ts';

let top: string;
const at = (path: string): string => join(top, path);
const mount = (...args: readonly string[]) => execFileSync('mount', args);
const system = () => ({ ...files(at('machine/boot'), true), isSystem: true });

beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), 'wherry-views-')));
  mount('--make-private', '-t', 'tmpfs', 'tmpfs', top);
  for (const folder of ['machine', 'node', 'container', 'other-pod']) {
    mkdirSync(at(folder));
  }
  for (const folder of ['machine', 'node']) {
    mount('--make-shared', '-t', 'tmpfs', 'tmpfs', at(folder));
  }
  for (const folder of ['machine/boot/efi', 'machine/boot/later', 'node/own/boot']) {
    mkdirSync(at(folder), { recursive: true });
  }
  mount('-t', 'tmpfs', 'tmpfs', at('machine/boot/efi'));
  writeFileSync(at('machine/boot/kernel'), 'kernel');
  writeFileSync(at('machine/boot/efi/loader'), 'loader');
  // A pod that has /var/lib/kubelet with HostToContainer.
  mount('--rbind', '--make-rslave', at('node'), at('other-pod'));
});

afterEach(() => {
  execFileSync('umount', ['--lazy', top]);
  rmSync(top, { recursive: true });
});

function mountsOf(volume: object, options: object = {}) {
  return volumeMounts({
    container: { name: 'c', volumeMounts: [{ name: 'v', mountPath: '/v', ...options }] },
    volumes: new Map([['v', volume]]),
    paths: podPaths(at('node'), 'u'),
    run: runCommand,
    lookUp: () => undefined,
  });
}

const expectReadOnly = (path: string) => expect(() => writeFileSync(path, 'changed')).toThrow('EROFS');

const local = () =>
  localVolume({ metadata: {}, spec: { local: { path: '/boot' }, mountOptions: ['rw'] } }, false, {}, system());
const withPart = () => ({ ...files(at('node/own')), parts: [{ ...system(), subPath: 'boot' }] });

it.each([
  ['a volume', system, {}],
  ['a volume with HostToContainer', system, { mountPropagation: 'HostToContainer' }],
  ['a volume with Bidirectional', system, { mountPropagation: 'Bidirectional' }],
  ['a local volume with the option rw', local, {}],
  ['a part of a volume', withPart, { mountPropagation: 'Bidirectional' }],
  ['a subPath that is a part', withPart, { subPath: 'boot' }],
])(
  '%s of the system is read-only at any depth, also below later mounts and for other pods',
  async (_, volume, options) => {
    const { hostPath, readOnly, propagation } = (await mountsOf(await volume(), options)).at(-1);
    expect([readOnly, propagation]).toEqual([true, 'private']);
    mount('--rbind', '--make-rslave', hostPath, at('container'));
    mount('-t', 'tmpfs', 'tmpfs', at('machine/boot/later'));
    for (const folder of [at('container'), join(at('other-pod'), relative(at('node'), hostPath))]) {
      expect(readFileSync(join(folder, 'kernel'), 'utf8')).toBe('kernel');
      for (const file of ['kernel', 'efi/loader', 'later/file']) {
        expectReadOnly(join(folder, file));
      }
    }
    writeFileSync(at('machine/boot/kernel'), 'the machine itself still writes');
  },
);

it('a subPath that names a mount shows it read-only, again for the next container', async () => {
  await mountsOf(withPart(), { subPath: 'boot/efi' });
  const [{ hostPath }] = await mountsOf(withPart(), { subPath: 'boot/efi' });
  expect(readFileSync(join(hostPath, 'loader'), 'utf8')).toBe('loader');
  expectReadOnly(join(hostPath, 'loader'));
  execFileSync('umount', [hostPath]);
  expect(readdirSync(hostPath)).toEqual([]);
});

it('a subPath makes no folder in the system', async () => {
  await expect(mountsOf(system(), { subPath: 'new' })).rejects.toThrow('does not exist, and its volume is read-only');
  expect(readdirSync(at('machine/boot'))).not.toContain('new');
});

it('a container gets no empty folder where mounts do not propagate', async () => {
  mount('--make-private', at('node'));
  await expect(mountsOf(system())).rejects.toThrow('which must be on a shared mount');
});
