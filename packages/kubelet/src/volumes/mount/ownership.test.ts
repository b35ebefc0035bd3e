import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCommand } from '../../host/commands.ts';
import { applyFsGroup } from './ownership.ts';

const wish = { group: 1234, policy: undefined, readOnly: false };

/** Only root may change ownership. */
describe.runIf(process.getuid?.() === 0)('applyFsGroup', () => {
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
    await applyFsGroup(runCommand, volume, wish);
    const shown = async (path: string) => {
      const { gid, mode } = await stat(path);
      return [gid, mode & 0o2770];
    };
    expect(await shown(join(volume, 'folder'))).toEqual([1234, 0o2770]);
    expect(await shown(join(volume, 'folder/file'))).toEqual([1234, 0o660]);
    expect(await shown(outside)).toEqual([0, 0o600]);
  });

  it('changes no file outside for a container that puts a link in place of a file', async () => {
    const swap = `const fs = require('fs');
      const file = '${volume}/file';
      for (;;) { fs.rmSync(file, { force: true }); fs.writeFileSync(file, ''); fs.rmSync(file); fs.symlinkSync('${outside}', file); }`;
    const container = spawn(process.execPath, ['-e', swap]);
    await once(container, 'spawn');
    try {
      for (let round = 0; round < 100; round++) await applyFsGroup(runCommand, volume, wish).catch(() => undefined);
    } finally {
      container.kill('SIGKILL');
      await once(container, 'exit');
    }
    expect((await stat(outside)).mode & 0o7777).toBe(0o600);
  });
});
