import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { folderNames, sliceNames } from './plan/cgroup-names.ts';
import { PodCgroups } from './pod-cgroups.ts';
import { Slices } from './systemd-slices.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-groups-'));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it('enables controllers down to a pod’s cgroup under v2, and divides the CPU between QoS classes', async () => {
  // Plain files stand in for the kernel's. kubelet.docker.test.ts covers v1 and real cgroups.
  for (const path of ['', 'n', 'n/kubepods', 'n/kubepods/burstable']) {
    mkdirSync(join(folder, path), { recursive: true });
    writeFileSync(join(folder, path, 'cgroup.subtree_control'), 'cpu memory');
  }
  const groups = new PodCgroups({
    mounts: [{ controllers: [], root: '/', path: folder }],
    names: folderNames('/n'),
    slices: undefined,
    pageBytes: 4096,
    podPidsMax: 50,
    node: { cpuShares: 2048, cpuQuotaMicros: 0, memoryBytes: 1 << 30 },
  });
  await groups.prepare();
  const pod = { qos: 'Burstable', limits: { cpuShares: 1024, cpuQuotaMicros: 50_000, memoryBytes: 1 << 20 } } as const;
  await groups.make(pod, 'u');
  await groups.make(pod, 'v');
  const text = (path: string) => readFileSync(join(folder, 'n/kubepods', path), 'utf8');
  expect(['cpu.weight', 'memory.max'].map(text)).toEqual(['79', String(1 << 30)]);
  expect(text('burstable/cgroup.subtree_control')).toBe('+pids');
  expect(['cpu.weight', 'cpu.max', 'memory.max', 'pids.max'].map((name) => text(`burstable/podu/${name}`))).toEqual([
    '39',
    '50000 100000',
    String(1 << 20),
    '50',
  ]);
  expect(text('burstable/cpu.weight')).toBe('77');
  expect(text('besteffort/cpu.weight')).toBe('1');
  expect(groups.nameOf(pod, 'u')).toBe('/n/kubepods/burstable/podu');
});

it('gives systemd and the kernel the same CPU quota, so that a reload changes nothing', async () => {
  const calls: string[] = [];
  const run = async (_: string, args: readonly string[]) => String(calls.push(args.join(' ')));
  const names = sliceNames([]);
  const pod = join(folder, 'kubepods.slice/kubepods-podu.slice');
  for (const path of [pod, join(folder, 'kubepods.slice/kubepods-burstable.slice')]) {
    mkdirSync(path, { recursive: true });
  }
  for (const path of ['', 'kubepods.slice']) {
    writeFileSync(join(folder, path, 'cgroup.subtree_control'), 'cpu memory pids');
  }
  const limits = { cpuShares: 261, cpuQuotaMicros: 25_500, memoryBytes: 0 };
  const mounts = [{ controllers: [], root: '/', path: folder }];
  const slices = new Slices(run, 2);
  const groups = new PodCgroups({ mounts, names, slices, pageBytes: 4096, podPidsMax: 0, node: limits });
  await groups.make({ qos: 'Guaranteed', limits }, 'u');
  expect(readFileSync(join(pod, 'cpu.max'), 'utf8')).toBe('26000 100000');
  expect(calls.join()).toContain('CPUQuotaPerSecUSec t 260000');
  await groups.resize('kubepods-podu.slice', { ...limits, cpuQuotaMicros: 30_100 });
  expect(readFileSync(join(pod, 'cpu.max'), 'utf8')).toBe('31000 100000');
  expect(calls.join()).toContain('CPUQuotaPerSecUSec t 310000');
  expect(groups.oomFolders('kubepods-podu.slice', 'f00')).toEqual({ pod, container: `${pod}/docker-f00.scope` });
});
