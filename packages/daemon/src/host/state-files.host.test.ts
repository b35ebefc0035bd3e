import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeAtomically } from './state-files.ts';

test('what is not a regular file is not replaced', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-state-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  await expect(writeAtomically(pipe, 'new')).rejects.toThrow('it is not a regular file');
  expect(statSync(pipe).isFIFO()).toBe(true);
});
