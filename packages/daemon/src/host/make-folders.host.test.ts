import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { makeFolders } from './make-folders.ts';

it('a folder on a read-only disk fails with EROFS', async () => {
  const disk = mkdtempSync(join(tmpdir(), 'wherry-folders-'));
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'ro', 'tmpfs', disk]);
  onTestFinished(() => {
    execFileSync('umount', [disk]);
    rmdirSync(disk);
  });
  const error = expect.objectContaining({ code: 'EROFS', path: join(disk, 'a') });
  await expect(makeFolders(join(disk, 'a/b'))).rejects.toEqual(error);
});
