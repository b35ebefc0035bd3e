import { execFileSync } from 'node:child_process';
import { promises as fs, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { writeAtomically } from './state-files.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-state-'));
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(folder, { recursive: true });
});

test('the file is synced before its rename, and then each folder whose entries have changed', async () => {
  const steps = [];
  const { open, rename } = fs;
  vi.spyOn(fs, 'open').mockImplementation(async (path, ...rest) =>
    Object.assign(await open(path, ...rest), {
      sync: async () => steps.push(`sync ${path.endsWith('.tmp') ? 'draft' : relative(folder, path) || '.'}`),
    }),
  );
  vi.spyOn(fs, 'rename').mockImplementation((from, to) => steps.push('rename') && rename(from, to));
  syncBuiltinESMExports();
  await writeAtomically(join(folder, 'a/b/file'), 'new');
  expect(steps).toEqual(['sync draft', 'rename', 'sync a/b', 'sync a', 'sync .']);
  expect(statSync(join(folder, 'a/b/file')).mode & 0o777).toBe(0o600);
});

test('a failed write leaves the old file and nothing else, and names the file', async () => {
  const path = join(folder, 'file');
  writeFileSync(path, 'old');
  const half = async (file) => {
    await file.writeFile('ne');
    throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
  };
  await expect(writeAtomically(path, half)).rejects.toMatchObject({
    code: 'ENOSPC',
    message: `Cannot write ${path}: no space left`,
  });
  expect([readdirSync(folder), readFileSync(path, 'utf8')]).toEqual([['file'], 'old']);
});

test("a killed process's draft is removed, and a running one's is not", async () => {
  const dead = execFileSync('sh', ['-c', 'echo $$'], { encoding: 'utf8' }).trim();
  for (const pid of [dead, process.ppid]) {
    writeFileSync(join(folder, `.other.wherry-${pid}-1.tmp`), 'half');
  }
  await writeAtomically(join(folder, 'file'), 'new');
  expect(readdirSync(folder).sort()).toEqual([`.other.wherry-${process.ppid}-1.tmp`, 'file']);
});
