import { spawn } from 'node:child_process';
import { mkdtemp, readFile, readlink, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { lockDirectory } from './data-lock.ts';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-lock-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const isLinux = process.platform === 'linux';
const holder = async (): Promise<string> => readlink(join(folder, 'LOCK'));

test('a running holder excludes others, and can release the lock', async () => {
  const release = await lockDirectory(folder, process.ppid);
  await expect(lockDirectory(folder, process.pid)).rejects.toThrow(`process ${process.ppid} is using it`);
  await release();
  await lockDirectory(folder, process.pid);
  expect(await holder()).toMatch(new RegExp(`^${process.pid} ${isLinux ? '\\d+' : '.+'}$`));
});

test('without /proc, ps tells the holder from a later process with its pid', async () => {
  const lockedBy = async (text: string) => {
    await rm(join(folder, 'LOCK'));
    await symlink(text, join(folder, 'LOCK'));
    await lockDirectory(folder, process.pid, 'darwin');
  };
  await lockDirectory(folder, process.ppid, 'darwin');
  expect(await holder()).toMatch(/^\d+ \w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}$/);
  await expect(lockedBy(await holder())).rejects.toThrow('is using it');
  await expect(lockedBy(`${process.ppid} `)).rejects.toThrow('is using it');
  await lockedBy(`${process.ppid} Thu Jan  1 00:00:00 1970`);
  expect(await holder()).toMatch(new RegExp(`^${process.pid} `));
});

test.runIf(isLinux)('a holder that has exited is replaced, even as a zombie', async () => {
  // The shell execs a program that never reaps its child, which stays a zombie.
  const parent = spawn('sh', ['-c', 'sleep 600 & echo $!; exec sleep 600'], { detached: true });
  onTestFinished(() => void process.kill(-parent.pid, 'SIGKILL'));
  const child = Number(
    await new Promise<string>((resolve) => parent.stdout.once('data', (text) => resolve(String(text)))),
  );
  await lockDirectory(folder, child);
  await expect(lockDirectory(folder, process.pid)).rejects.toThrow(`process ${child} is using it`);
  await expect.poll(() => readFile(`/proc/${parent.pid}/comm`, 'utf8')).toBe('sleep\n');
  process.kill(child, 'SIGKILL');
  await expect.poll(() => readFile(`/proc/${child}/stat`, 'utf8')).toContain(') Z ');
  await lockDirectory(folder, process.pid);
  expect(await holder()).toMatch(new RegExp(`^${process.pid} `));
});

test.runIf(isLinux)('a lock from an earlier version is honoured', async () => {
  const stat = await readFile(`/proc/${process.ppid}/stat`, 'utf8');
  const startTime = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
  await writeFile(join(folder, 'LOCK'), `${process.ppid} ${startTime}`);
  await expect(lockDirectory(folder, process.pid)).rejects.toThrow(`process ${process.ppid} is using it`);
  await writeFile(join(folder, 'LOCK'), `${process.ppid} 1`);
  await lockDirectory(folder, process.pid);
  expect(await holder()).toMatch(new RegExp(`^${process.pid} `));
});
