import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, realpath, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCommand } from '../../host/commands.ts';
import { unmountBelow } from './mounts.ts';
import { mountSubPath } from './sub-path.ts';

describe('mountSubPath', () => {
  let root: string;
  let volume: string;
  let target: string;

  beforeEach(async () => {
    root = await realpath(await mkdtemp(join(tmpdir(), 'wherry-subpath-')));
    volume = join(root, 'volume');
    target = join(root, 'target');
    await mkdir(volume, { mode: 0o755 });
    execFileSync('chmod', ['3777', volume]);
  });
  afterEach(async () => {
    await unmountBelow(runCommand, root);
    await rm(root, { recursive: true });
  });

  it('creates missing directories with the volume’s mode', async () => {
    await mountSubPath(runCommand, volume, 'a/b', target);
    await writeFile(join(target, 'file'), 'x');
    expect(await readFile(join(volume, 'a/b/file'), 'utf8')).toBe('x');
    expect((await stat(join(volume, 'a/b'))).mode & 0o7777).toBe(0o3777);
  });

  it('mounts a file, and the new one when it was replaced', async () => {
    await writeFile(join(volume, 'file'), 'old');
    await mountSubPath(runCommand, volume, 'file', target);
    expect(await readFile(target, 'utf8')).toBe('old');
    await rm(join(volume, 'file'));
    await writeFile(join(volume, 'file'), 'new');
    await mountSubPath(runCommand, volume, 'file', target);
    expect(await readFile(target, 'utf8')).toBe('new');
  });

  it('creates a directory once for concurrent containers', async () => {
    const targets = Array.from({ length: 8 }, (_, index) => join(root, `target${index}`));
    await Promise.all(targets.map((own) => mountSubPath(runCommand, volume, 'a/b/c', own)));
    expect((await stat(join(volume, 'a/b/c'))).mode & 0o7777).toBe(0o3777);
  });

  it('changes no file outside the volume when a container replaces a new directory with a symlink', async () => {
    const outside = join(root, 'outside');
    await writeFile(outside, '', { mode: 0o600 });
    const swap = `const fs = require('fs');
      for (;;) try { fs.rmdirSync('${volume}/new'); fs.symlinkSync('${outside}', '${volume}/new'); } catch {}`;
    const container = spawn(process.execPath, ['-e', swap]);
    await once(container, 'spawn');
    try {
      for (let round = 0; round < 60; round++) {
        await mountSubPath(runCommand, volume, 'new/part', target).catch(() => undefined);
        await rm(join(volume, 'new'), { recursive: true, force: true }).catch(() => undefined);
      }
    } finally {
      container.kill('SIGKILL');
      await once(container, 'exit');
    }
    expect((await stat(outside)).mode & 0o7777).toBe(0o600);
  });

  it('resolves subpaths of the root file system', async () => {
    await writeFile(join(volume, 'file'), 'x');
    await mountSubPath(runCommand, '/', volume.slice(1), target);
    expect(await readdir(target)).toEqual(['file']);
  });

  it('follows links that stay inside', async () => {
    await mkdir(join(volume, 'real'));
    await symlink('real', join(volume, 'link'));
    await mountSubPath(runCommand, volume, 'link/new', target);
    expect(await readdir(join(volume, 'real'))).toEqual(['new']);
  });

  it.each([
    ['a symlink loop', 'link', 'ELOOP'],
    ['a dangling symlink', 'missing', 'outside its volume'],
    ['a file', 'file', 'ENOTDIR'],
  ])('creates nothing below %s', async (_, to, message) => {
    await writeFile(join(volume, 'file'), '');
    await symlink(to, join(volume, 'link'));
    await expect(mountSubPath(runCommand, volume, 'link/new', target)).rejects.toThrow(message);
    expect(await readdir(volume)).toEqual(['file', 'link']);
  });

  it.each([
    ['a link out', '/bin', 'link'],
    ['a link out and nowhere', '/not/there', 'link'],
    ['a link to a file out', '/bin/sh', 'link'],
    ['a link up', '../', 'link'],
    ['a way through a link out', '/', 'link/etc'],
    ['steps up', '', '../elsewhere'],
  ])('refuses %s', async (_, to, sub) => {
    if (to !== '') {
      await symlink(to, join(volume, 'link'));
    }
    await expect(mountSubPath(runCommand, volume, sub, target)).rejects.toThrow(/subPath .* is outside its volume/);
  });
});
