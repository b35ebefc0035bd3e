import fs, { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { clusterLayout } from './layout.ts';
import { withLock, withLockInTurn } from './lock.ts';

let [home, layout] = [];
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-lock-'));
  layout = clusterLayout(home, 'x');
  mkdirSync(layout.folder);
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(home, { recursive: true });
});

const locked = (work = async () => 'done', options = {}) => withLock(layout, process.pid, work, options);

test('a held lock is refused', async () => {
  await locked(() => expect(locked()).rejects.toThrow(`Another command (process ${process.pid})`));
});

test.each([
  ['of a process that has ended', (path) => symlinkSync(`${process.pid}_1_another-boot`, path)],
  ['that is empty', (path) => writeFileSync(path, '')],
  ['that is null', (path) => writeFileSync(path, 'null')],
  ['that is a folder', (path) => mkdirSync(path)],
  ['whose takeover was killed', (path) => [path, `${path}.stale`].map((each) => symlinkSync('x', each))],
])('a lock %s is taken over, and nothing stays', async (_, make) => {
  make(layout.lock);
  expect(await locked()).toBe('done');
  expect(existsSync(layout.folder)).toBe(false);
});

test('without room for the lock, only a command that frees space runs', async () => {
  vi.spyOn(fs, 'symlinkSync').mockImplementation(() => {
    throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  });
  syncBuiltinESMExports();
  await expect(locked()).rejects.toThrow('no space');
  expect(await locked(undefined, { freesSpace: true })).toBe('done');
});

test('withLockInTurn runs after the holder has ended', async () => {
  const clock = new VirtualClock();
  const order = [];
  const terminal = { err: () => order.push('waits') };
  const context = { clock, terminal, environment: {}, pid: process.pid, signal: new AbortController().signal };
  const { second } = await locked(async () => {
    const second = withLockInTurn(context, layout, async () => order.push('second'));
    await clock.advance(1_000);
    order.push('first');
    return { second };
  });
  await clock.advance(1_000);
  await second;
  expect(order).toEqual(['waits', 'first', 'second']);
});
