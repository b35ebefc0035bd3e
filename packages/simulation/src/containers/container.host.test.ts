import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findSystemProgram } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { scripts } from '../testing/busybox-scripts.ts';

it.each(scripts)('the real BusyBox runs %s as the simulated one does', (script, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-sh-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // A BusyBox that does not prefer its own applets would run the host's programs.
  const busybox = findSystemProgram('busybox');
  const bin = join(folder, 'bin');
  const cwd = join(folder, 'work');
  for (const path of [bin, cwd]) mkdirSync(path);
  execFileSync(busybox, ['--install', '-s', bin]);
  const env = { PATH: bin, COLOUR: 'dark green' };
  const { stdout, status } = spawnSync(busybox, ['sh', '-c', `exec 2>&1; ${script}`], { cwd, env });
  // BusyBox 1.38 adds the line to the shell's own errors.
  expect(`${stdout}=${status}`.replace(/^sh: line 0: /gm, 'sh: ')).toBe(expected);
});
