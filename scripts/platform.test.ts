import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..');
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const asWindows = "data:text/javascript,Object.defineProperty(process, 'platform', { value: 'win32' })";

test.each([
  ['npm run up', scripts.preup],
  ['npm test', `${scripts.test} --help`],
  ['./wherry in Git Bash', 'node scripts/install.mjs'],
])('on Windows, %s says in one sentence that it needs WSL 2', (_, line) => {
  const [program, ...args] = line.split(' ');
  expect(program).toBe('node');
  const { status, stderr } = spawnSync(process.execPath, ['--import', asWindows, ...args], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(stderr).toMatch(/^[^.\n]*needs WSL 2[^.\n]*\.\n$/);
  expect(status).toBe(1);
});
