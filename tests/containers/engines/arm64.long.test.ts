// The sandbox's program for arm64, under qemu.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { pauseElf } from '../../../packages/images/src/index.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

it.runIf(process.platform === 'linux').each([
  ['SIGTERM', 4096],
  ['SIGINT', 16_384],
  ['SIGTERM', 65_536],
] as const)(
  'reaps at SIGCHLD and ends with 0 at %s, with pages of %i bytes',
  async (signal, pageBytes) => {
    const qemu = join(await unpackedPackage('qemu-user-static', 'bookworm'), 'usr/bin/qemu-aarch64-static');
    const folder = mkdtempSync(join(tmpdir(), 'wherry-arm64-'));
    writeFileSync(join(folder, 'pause'), pauseElf('arm64'), { mode: 0o755 });
    expect(String(execFileSync(qemu, [join(folder, 'pause'), '-v'], { timeout: 30_000 }))).toMatch(/^pause\.c v.*\n$/);
    const child = spawn(qemu, ['-strace', '-p', String(pageBytes), join(folder, 'pause'), '-vv']);
    const ended = once(child, 'close');
    onTestFinished(() => {
      child.kill('SIGKILL');
      rmSync(folder, { recursive: true });
    });
    let trace = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      trace += text;
    });
    const calls = () => trace.match(/\b\w+(?=\()/g);
    await expect.poll(calls, { timeout: 30_000 }).toEqual(['rt_sigprocmask', 'rt_sigtimedwait']);
    child.kill('SIGCHLD');
    await expect.poll(() => calls()?.slice(2), { timeout: 30_000 }).toEqual(['wait4', 'rt_sigtimedwait']);
    child.kill(signal);
    expect(await ended).toEqual([0, null]);
  },
  600_000,
);
