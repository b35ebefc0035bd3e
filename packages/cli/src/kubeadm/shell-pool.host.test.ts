import { spawn } from 'node:child_process';
import { appendFileSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seededRandom, systemClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { ShellPool } from '../container/shell-pool.ts';
import { auditLog, LogCopy } from './logs.ts';

function localShells() {
  const children = [];
  const pool = new ShellPool({ clock: systemClock, random: seededRandom(1) }, 'm', async () => {
    const child = spawn('sh', ['-c', 'echo a greeting; exec sh']);
    children.push(child);
    child.stdin.on('error', () => undefined);
    const close = () => [child.kill(), child.stdout.destroy()];
    return { write: (text) => child.stdin.write(text), output: child.stdout[Symbol.asyncIterator](), close };
  });
  onTestFinished(() => pool.close());
  return { pool, children };
}

test('scripts share a shell, and get their arguments as text', async () => {
  const { pool, children } = localShells();
  const text = `it's "$(false)"\n é`;
  expect(await pool.text('echo noise >&2; printf %s "$1"', [text])).toBe(text);
  await expect(pool.run('echo why not >&2; exit 3')).rejects.toThrow('A command failed on m with 3: why not');
  expect(await pool.text('cat')).toBe('');
  expect(children).toHaveLength(1);
});

test('a shell that has ended or does not answer is replaced', async () => {
  const { pool, children } = localShells();
  await pool.run('true');
  children[0].kill();
  expect(await pool.text('echo again')).toBe('again\n');
  await expect(pool.run('sleep 2', [], 10)).rejects.toThrow('Cannot reach m');
  expect(await pool.text('echo once more')).toBe('once more\n');
});

test.runIf(process.platform === 'linux')('the copy of a log outlives rotation, deletion and its machine', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-log-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'audit.log');
  let state = 'running';
  const host = { shells: localShells().pool, state: async () => state };
  const copy = new LogCopy('apiserver-1', auditLog(host, file), systemClock);

  writeFileSync(file, 'é\nhal');
  expect(await copy.end()).toBe(1);
  appendFileSync(file, 'f\n');
  renameSync(file, join(folder, 'audit-2026.log'));
  expect(await copy.end()).toBe(2);
  writeFileSync(file, 'new\n');
  rmSync(join(folder, 'audit-2026.log'));
  expect(await copy.end()).toBe(3);
  state = 'stopped';
  expect(await copy.tail(9)).toEqual({ lines: ['é', 'half', 'new'], next: 3, isCut: false });
  await expect(new LogCopy('apiserver-1', auditLog(host, file), systemClock).end()).rejects.toThrow('does not run');
});
