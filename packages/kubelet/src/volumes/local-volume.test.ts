import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { bindWithOptions, localVolume } from './local-volume.ts';

const absent = join(tmpdir(), 'wherry-absent-volume');
const mounter = { device: async () => '/device', directory: async () => '/bound' };

it('a hostPath volume without a type need not exist, but a local one must', async () => {
  expect(await localVolume({ spec: { hostPath: { path: absent } } }, false, mounter)).toMatchObject({ path: absent });
  await expect(localVolume({ spec: { local: { path: absent } } }, false, mounter)).rejects.toThrow('does not exist');
});

it('refuses a local volume that is a regular file, as upstream does', async () => {
  const volume = { spec: { local: { path: import.meta.filename } } };
  await expect(localVolume(volume, false, mounter)).rejects.toThrow('only directory and block device are supported');
});

it.each([
  [[], tmpdir(), false],
  [['noexec'], '/bound', false],
  [['ro'], '/bound', true],
])('a local directory with the mount options %j is at %s', async (mountOptions, path, readOnly) => {
  const volume = { spec: { local: { path: tmpdir() }, mountOptions } };
  expect(await localVolume(volume, false, mounter)).toMatchObject({ path, readOnly });
});

it.runIf(process.platform === 'linux')('bindWithOptions sets the options by a remount', async () => {
  const target = mkdtempSync(join(tmpdir(), 'wherry-local-'));
  onTestFinished(() => rmSync(target, { recursive: true }));
  const commands = [];
  await bindWithOptions(
    async (_, args) => String(commands.push(args.join(' '))),
    '/disk',
    ['noexec', 'nosuid'],
    target,
  );
  expect(commands).toEqual([`--bind /disk ${target}`, `-o remount,bind,noexec,nosuid ${target}`]);
});
