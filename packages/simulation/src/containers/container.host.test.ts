import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findSystemProgram } from '@wherry/daemon';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { scripts } from '../testing/busybox-scripts.ts';

const busybox = findSystemProgram('busybox');
const folder = mkdtempSync(join(tmpdir(), 'wherry-sh-'));
// A BusyBox that does not prefer its own applets would run the host's programs.
beforeAll(() => void execFileSync(busybox, ['--install', '-s', folder]));
afterAll(() => rmSync(folder, { recursive: true }));

it.each(scripts)('the real BusyBox runs %s as the simulated one does', (script, expected) => {
  const cwd = mkdtempSync(join(folder, 'work-'));
  const env = { PATH: folder, COLOUR: 'dark green' };
  const { stdout, status } = spawnSync(busybox, ['sh', '-c', `exec 2>&1; ${script}`], { cwd, env });
  // BusyBox 1.38 adds the line to the shell's own errors.
  expect(`${stdout}=${status}`.replace(/^sh: line 0: /gm, 'sh: ')).toBe(expected);
});
