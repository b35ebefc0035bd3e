// `limit-cpu` and `limit-memory` with the kernel's cgroups. Needs root.
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../harness/eventually.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

const home = testFolder('lab-limits');
const wherry = (...words) =>
  succeed('sh', [join(repository, 'wherry'), ...words], { environment: { WHERRY_HOME: home } });
const read = (path) => JSON.parse(readFileSync(join(home, 'default', path), 'utf8'));
const pidOf = (daemon) => read(`run/${daemon}.json`).process.pid;
const cgroupsOf = (daemon) => readFileSync(`/proc/${pidOf(daemon)}/cgroup`, 'utf8');
const statusOf = async (daemon) =>
  JSON.parse(await wherry('status', '-o', 'json')).daemons.find(({ name }) => name === daemon);
const limitFolders = () =>
  globSync('faults/*.json', { cwd: join(home, 'default') }).flatMap((file) =>
    read(file).steps.map(({ step }) => step.cgroup.folder),
  );

beforeAll(async () => {
  await wherry('down', '--delete');
  await wherry('up', '--nodes=0', '--bind-address=127.0.0.1');
});
afterAll(async () => {
  await wherry('down', '--delete');
  rmSync(home, { recursive: true, force: true });
});

test('a CPU limit outlasts a restart, and leaves no cgroup behind', async () => {
  const before = cgroupsOf('scheduler-1');
  await wherry('fault', 'add', 'limit-cpu', 'scheduler', '--percent=30', '--for=10m');
  await expect(wherry('fault', 'add', 'limit-cpu', 'scheduler', '--percent=5')).rejects.toThrow('already');
  await wherry('daemon', 'kill', 'scheduler-1');
  await wherry('daemon', 'start', 'scheduler-1');
  const [folder] = limitFolders();
  const quota = ['cpu.max', 'cpu.cfs_quota_us'].map((file) => join(folder, file)).find((file) => existsSync(file));
  expect(readFileSync(quota, 'utf8')).toMatch(/^30000\b/);
  expect(readFileSync(join(folder, 'cgroup.procs'), 'utf8')).toBe(`${pidOf('scheduler-1')}\n`);
  await wherry('fault', 'clear', '--all');
  expect([existsSync(folder), cgroupsOf('scheduler-1')]).toEqual([false, before]);
});

test('a daemon that exceeds its memory is restarted with back-off', async () => {
  await wherry('fault', 'add', 'limit-memory', 'controller-manager', '--memory=8Mi', '--for=10m');
  const lastExit = { code: 137, reason: 'OOMKilled', delayMs: 20_000 };
  await eventually('the second kill', async () => {
    expect((await statusOf('controller-manager-1')).lastExit?.delayMs).toBeGreaterThan(10_000);
  });
  expect(await statusOf('controller-manager-1')).toMatchObject({ restarts: 1, backingOff: true, lastExit });
  await wherry('fault', 'clear', '--all');
  await eventually('the restart', async () => expect((await statusOf('controller-manager-1')).healthy).toBe(true));
});

test('an up that fails under a memory limit names the fault, as doctor does, and the daemon returns after it', async () => {
  const named = /Fault \w+ is active .* limit-memory apiserver 8Mi/;
  await wherry('fault', 'add', 'limit-memory', 'apiserver', '--memory=8Mi', '--for=10m');
  await eventually('the kill', async () => expect((await statusOf('apiserver-1')).backingOff).toBe(true));
  await expect(wherry('up')).rejects.toThrow(named);
  await expect(wherry('doctor')).rejects.toThrow(named);
  expect(await statusOf('apiserver-1')).toMatchObject({ healthy: false });
  await wherry('fault', 'clear', '--all');
  await eventually('the restart', async () => expect((await statusOf('apiserver-1')).healthy).toBe(true));
});

test('a daemon with a memory limit that the user kills stays dead, and "down" removes its cgroup', async () => {
  // The scheduler lost its Lease in the test before. A new start of the cluster clears its record of exits.
  await wherry('down');
  await wherry('up');
  await wherry('fault', 'add', 'limit-memory', 'scheduler', '--memory=+500Mi', '--for=10m');
  const { restarter } = read('run/scheduler-1.json');
  process.kill(pidOf('scheduler-1'), 'SIGKILL');
  await eventually('the end of its restarter', async () => expect(existsSync(`/proc/${restarter.pid}`)).toBe(false));
  expect(read('run/scheduler-1.json').lastExit).toBeUndefined();
  const [folder] = limitFolders();
  expect(existsSync(folder)).toBe(true);
  await wherry('down');
  expect(existsSync(folder)).toBe(false);
});
