import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink } from 'node:fs/promises';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seededRandom, silentLogger, systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { lockDirectory } from './data-lock.ts';

let root: string;
let folder: string;
let member: string;
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'wherry-lock-'));
  // Longer than the address of a socket.
  folder = join(root, 'long name '.repeat(15));
  member = join(folder, 'member');
  await mkdir(member, { recursive: true });
});
afterEach(() => {
  vi.restoreAllMocks();
  return rm(root, { recursive: true, force: true });
});

const random = seededRandom(1);

async function lock(pid = process.pid, dataDir = folder) {
  const parts = { pid, platform: process.platform, clock: systemClock, random, logger: silentLogger };
  const release = await lockDirectory(dataDir, parts);
  onTestFinished(release);
  return release;
}

function refuseSockets() {
  vi.spyOn(Server.prototype, 'listen').mockImplementation(() => {
    throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
  });
}

describe.each([
  ['on this file system', () => undefined],
  ['without sockets', refuseSockets],
])('%s', (_, prepare) => {
  beforeEach(prepare);

  test('a running holder excludes others, and leaves nothing behind', async () => {
    const release = await lock(process.ppid);
    await expect(lock()).rejects.toThrow(`process ${process.ppid} is using it`);
    await release();
    expect(await readdir(member)).toEqual([]);
    await lock();
  });

  test('no two of those that start at once get the lock', async () => {
    const results = await Promise.allSettled([lock(), lock(), lock()]);
    const refused = results.filter(({ reason }) => reason?.message.endsWith('is using it'));
    expect(refused.length).toBeGreaterThanOrEqual(2);
  });
});

describe.runIf(process.platform === 'linux')('a holder in another container', () => {
  test.each([
    ['the same pid', process.pid],
    ['a pid that does not exist here', 2 ** 23],
  ])('excludes others with %s', async (_, pid) => {
    await lock(pid);
    await expect(lock()).rejects.toThrow(`process ${pid} is using it`);
  });

  test('keeps the lock while it is paused, and loses it when it is killed', async () => {
    const script = "net.createServer().listen({ path: 'lock-1-a', backlog: 1 }, () => console.log())";
    const holder = spawn(process.execPath, ['-e', script], { cwd: member });
    onTestFinished(() => void holder.kill('SIGKILL'));
    await once(holder.stdout, 'data');
    holder.kill('SIGSTOP');
    await expect(lock()).rejects.toThrow('process 1 is using it');
    holder.kill('SIGKILL');
    await once(holder, 'exit');
    await lock();
    expect(await readdir(member)).not.toContain('lock-1-a');
  });
});

test('a symlink holds neither for a later process with its pid, nor in a copy', async () => {
  refuseSockets();
  await symlink(`${(await stat(member)).ino} earlier`, join(member, `lock-${process.ppid}-a`));
  await lock(process.ppid);
  await cp(folder, join(root, 'copy'), { recursive: true, verbatimSymlinks: true });
  await lock(process.pid, join(root, 'copy'));
  expect(await readdir(join(root, 'copy/member'))).toEqual([expect.stringContaining(`lock-${process.pid}-`)]);
});

test.runIf(process.platform === 'linux')('a symlink does not hold for a zombie', async () => {
  refuseSockets();
  // A parent whose event loop is blocked does not reap its child.
  const block = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600_000)';
  const script = `fs.writeSync(1, String(child_process.spawn(process.execPath, ['-e', '${block}']).pid)); ${block}`;
  const parent = spawn(process.execPath, ['-e', script], { detached: true });
  onTestFinished(() => void process.kill(-parent.pid, 'SIGKILL'));
  const child = Number(String(await once(parent.stdout, 'data')));
  await lock(child);
  await expect(lock()).rejects.toThrow(`process ${child} is using it`);
  process.kill(child, 'SIGKILL');
  const status = () => readFile(`/proc/${child}/status`, 'utf8');
  await expect.poll(status, { timeout: 20_000 }).toMatch(/\(zombie\).*Threads:\t1\n/s);
  await lock();
});
