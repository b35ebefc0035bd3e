import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readVolumeFile } from './volume-file.ts';

describe('readVolumeFile', () => {
  let root: string;
  let volume: string;

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'wherry-file-'));
    volume = join(root, 'volume');
    await mkdir(join(volume, 'a'), { recursive: true });
    await writeFile(join(volume, 'a', 'b.env'), "A='1'\n");
    await writeFile(join(root, 'secret'), 'of the node');
  });
  afterEach(() => rm(root, { recursive: true }));

  it('reads files, also through links that stay inside', async () => {
    await symlink('a/b.env', join(volume, 'link'));
    expect(await readVolumeFile(volume, 'a/b.env')).toBe("A='1'\n");
    expect(await readVolumeFile(volume, 'link')).toBe("A='1'\n");
    expect(await readVolumeFile(volume, 'a/none')).toBeUndefined();
  });

  it('reads no file of the node, and never blocks', async () => {
    await symlink('../secret', join(volume, 'out'));
    execFileSync('mkfifo', [join(volume, 'pipe')]);
    await expect(readVolumeFile(volume, 'out')).rejects.toThrow('outside its volume');
    await expect(readVolumeFile(volume, '../secret')).rejects.toThrow('outside its volume');
    await expect(readVolumeFile(volume, 'pipe')).rejects.toThrow('not a regular file');
    await expect(readVolumeFile(volume, 'a')).rejects.toThrow('not a regular file');
  });
});
