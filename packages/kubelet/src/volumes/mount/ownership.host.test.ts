import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, chown, mkdir, mkdtemp, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runCommand } from '../../host/commands.ts';
import { applyFsGroup } from './ownership.ts';

const options = { group: 1234, policy: undefined, readOnly: false, logger: silentLogger };

/** Only root may change ownership. */
describe('applyFsGroup', () => {
  let root: string;
  let volume: string;
  let outside: string;

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'wherry-ownership-'));
    volume = join(root, 'volume');
    outside = join(root, 'outside');
    await mkdir(join(volume, 'folder'), { recursive: true });
    await writeFile(join(volume, 'folder/file'), '', { mode: 0o600 });
    await writeFile(outside, '', { mode: 0o600 });
  });
  afterEach(() => rm(root, { recursive: true }));

  it('changes all files, but no symlink targets', async () => {
    await symlink(outside, join(volume, 'link'));
    await applyFsGroup(runCommand, volume, options);
    const shown = async (path: string) => {
      const { gid, mode } = await stat(path);
      return [gid, mode & 0o2770];
    };
    expect(await shown(join(volume, 'folder'))).toEqual([1234, 0o2770]);
    expect(await shown(join(volume, 'folder/file'))).toEqual([1234, 0o660]);
    expect(await shown(outside)).toEqual([0, 0o600]);
  });

  it.each([
    ['Always', 1234],
    ['OnRootMismatch', 0],
  ] as const)('with the policy %s and a matching root gives a file the group %i', async (policy, group) => {
    await chown(volume, 0, 1234);
    await chmod(volume, 0o2770);
    await applyFsGroup(runCommand, volume, { ...options, policy });
    expect((await stat(join(volume, 'folder/file'))).gid).toBe(group);
  });

  it('warns of a file that cannot be changed, and changes the others', async () => {
    const warn = vi.fn();
    const readOnly = join(volume, 'folder');
    await runCommand('mount', ['-t', 'tmpfs', '-o', 'ro', 'tmpfs', readOnly]);
    try {
      await applyFsGroup(runCommand, volume, { ...options, logger: { ...silentLogger, warn } });
    } finally {
      await runCommand('umount', [readOnly]);
    }
    expect((await stat(volume)).gid).toBe(1234);
    expect(warn.mock.calls).toMatchObject([[{ path: volume, err: { code: 'EROFS' } }, expect.any(String)]]);
  });

  it('changes no file outside the volume when a container replaces a file with a symlink', async () => {
    const swap = `const fs = require('fs');
      const file = '${volume}/file';
      for (;;) { fs.rmSync(file, { force: true }); fs.writeFileSync(file, ''); fs.rmSync(file); fs.symlinkSync('${outside}', file); }`;
    const container = spawn(process.execPath, ['-e', swap]);
    await once(container, 'spawn');
    try {
      for (let round = 0; round < 100; round++) {
        await applyFsGroup(runCommand, volume, options).catch(() => undefined);
      }
    } finally {
      container.kill('SIGKILL');
      await once(container, 'exit');
    }
    expect((await stat(outside)).mode & 0o7777).toBe(0o600);
  });
});
