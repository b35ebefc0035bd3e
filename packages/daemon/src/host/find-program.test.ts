import { mkdirSync, mkdtempSync, rmdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { commandRunner, isNotInstalled } from '../netfilter/run-command.ts';
import { findProgram, requireProgram } from './find-program.ts';

function withFolders() {
  const root = mkdtempSync(join(tmpdir(), 'wherry-path-'));
  for (const folder of ['bin', 'plain', 'nested/tool']) {
    mkdirSync(join(root, folder), { recursive: true });
  }
  mkdirSync(join(root, 'closed'), { mode: 0 });
  onTestFinished(() => {
    rmdirSync(join(root, 'closed'));
    rmSync(root, { recursive: true });
  });
  writeFileSync(join(root, 'bin/tool'), '#!/bin/sh\necho found\n', { mode: 0o755 });
  writeFileSync(join(root, 'plain/tool'), '', { mode: 0o644 });
  symlinkSync('loop', join(root, 'loop'));
  return root;
}

describe.each([
  ['a folder that only root can search', 'closed'],
  ['a file in place of a folder', 'bin/tool'],
  ['a symbolic link loop', 'loop'],
  ['a name that is too long', 'x'.repeat(300)],
  ['a file that is not executable', 'plain'],
  ['a folder with the name of the program', 'nested'],
])('with %s on the PATH', (_, entry) => {
  test('a later program is found', () => {
    const root = withFolders();
    expect(findProgram('tool', { PATH: `${root}/${entry}:${root}/bin` })).toBe(join(root, 'bin/tool'));
  });

  test('a missing program is not installed', () => {
    const environment = { PATH: join(withFolders(), entry) };
    expect(findProgram('tool', environment)).toBeUndefined();
    expect(() => requireProgram('tool', environment)).toThrow('tool is not on the PATH');
  });

  test('commandRunner says so too', async () => {
    const run = commandRunner(['sh', '-c', 'PATH=$0:$PATH; exec "$@"', join(withFolders(), entry)]);
    expect([await run(['tool']), await run(['tool'], 'input')].map(isNotInstalled)).toEqual([true, true]);
  });
});

test('a name with a slash is not searched for', () => {
  const root = withFolders();
  expect(findProgram('bin/tool', { PATH: root })).toBeUndefined();
  expect(findProgram(join(root, 'bin/tool'), { PATH: '' })).toBe(join(root, 'bin/tool'));
});
