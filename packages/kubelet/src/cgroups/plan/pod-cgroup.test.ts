import type { Container, Pod, ResourceRequirements } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { type CgroupVersion, cgroupFiles, podCgroup, podCgroupPath, podResize, readCgroup } from './pod-cgroup.ts';

const pod = (all: readonly ResourceRequirements[], resources?: ResourceRequirements, init?: Container): Pod => ({
  spec: {
    containers: all.map((one, index) => ({ name: `c${index}`, resources: one })),
    ...(resources !== undefined && { resources }),
    ...(init !== undefined && { initContainers: [init] }),
  },
});
const both = (cpu: string, memory: string) => ({ cpu, memory });
const mebibyte = 1 << 20;

describe('podCgroup', () => {
  const some = { requests: both('100m', '8Mi'), limits: both('200m', '16Mi') };
  it.each([
    { name: 'nothing asked for', of: pod([{}]), qos: 'BestEffort', limits: [2, 0, 0] },
    {
      name: 'limits everywhere: their sum',
      of: pod([some, some]),
      qos: 'Burstable',
      limits: [204, 40_000, 32 * mebibyte],
    },
    {
      name: 'one container without a memory limit: none for the pod',
      of: pod([some, { requests: { cpu: '1' }, limits: { cpu: '1' } }]),
      qos: 'Burstable',
      limits: [1126, 120_000, 0],
    },
    {
      name: 'an init container without limits: none for the pod',
      of: pod([some], undefined, { name: 'i' }),
      qos: 'Burstable',
      limits: [102, 0, 0],
    },
    {
      name: 'limits of the pod itself, whatever its containers say',
      of: pod([{}, some], { requests: both('500m', '32Mi'), limits: both('1', '64Mi') }),
      qos: 'Burstable',
      limits: [512, 100_000, 64 * mebibyte],
    },
    {
      name: 'all guaranteed',
      of: pod([{ limits: both('1', '64Mi'), requests: both('1', '64Mi') }]),
      qos: 'Guaranteed',
      limits: [1024, 100_000, 64 * mebibyte],
    },
  ] as const)('$name', ({ of, qos, limits: [cpuShares, cpuQuotaMicros, memoryBytes] }) => {
    expect(podCgroup(of)).toEqual({ qos, limits: { cpuShares, cpuQuotaMicros, memoryBytes } });
  });
});

it('podCgroupPath has upstream’s names', () => {
  expect((['Guaranteed', 'Burstable', 'BestEffort'] as const).map((qos) => podCgroupPath(qos, 'u'))).toEqual([
    'kubepods/podu',
    'kubepods/burstable/podu',
    'kubepods/besteffort/podu',
  ]);
});

const exact = { version: 1, pageBytes: 4096, quotaStepMicros: 1 } as const;

describe('cgroup files', () => {
  const limits = { cpuShares: 1024, cpuQuotaMicros: 50_000, memoryBytes: mebibyte, processes: 7 };
  const written = (version: CgroupVersion, of: typeof limits) =>
    cgroupFiles(version, of).map(({ name, text }) => `${name}=${text}`);

  it('hold limits and their absence', () => {
    const none = { cpuShares: 262_144, cpuQuotaMicros: 0, memoryBytes: 0, processes: 0 };
    expect(written(1, limits)).toEqual([
      'cpu.shares=1024',
      'cpu.cfs_quota_us=50000',
      'memory.limit_in_bytes=1048576',
      'pids.max=7',
    ]);
    expect(written(1, none).slice(1)).toEqual(['cpu.cfs_quota_us=-1', 'memory.limit_in_bytes=-1', 'pids.max=max']);
    expect(written(2, limits)).toEqual(['cpu.weight=39', 'cpu.max=50000 100000', 'memory.max=1048576', 'pids.max=7']);
    expect(written(2, none)).toEqual(['cpu.weight=10000', 'cpu.max=max 100000', 'memory.max=max', 'pids.max=max']);
  });

  it.each([1, 2] as const)('round-trip in version %i', (version) => {
    const { processes: _, ...kept } = limits;
    const files = new Map(cgroupFiles(version, kept).map(({ name, text }) => [name, `${text}\n`]));
    const state = readCgroup({ ...exact, version }, (_controller, name) => files.get(name) ?? '');
    expect(podResize(kept, state)).toBeUndefined();
    expect(podResize({ ...kept, cpuShares: 1100 }, state)).toBeDefined();
  });

  it('of version 1 may show the largest number for no limit', () => {
    const text = { 'memory.limit_in_bytes': '9223372036854771712\n', 'cpu.cfs_quota_us': '-1\n', 'cpu.shares': '2\n' };
    const state = readCgroup(exact, (_, name) => text[name as keyof typeof text]);
    expect(state).toEqual({ ...exact, cpuShares: 2, cpuQuotaMicros: 0, memoryBytes: 0 });
  });
});

it('podResize grows the pod before its containers, and shrinks it after them', () => {
  const actual = { ...exact, cpuShares: 100, cpuQuotaMicros: 20_000, memoryBytes: 64 * mebibyte } as const;
  const wanted = { cpuShares: 200, cpuQuotaMicros: 0, memoryBytes: 32 * mebibyte };
  expect(podResize(wanted, actual)).toEqual({
    before: { cpuShares: 200, cpuQuotaMicros: 0, memoryBytes: 64 * mebibyte },
    after: wanted,
  });
});

it.each([
  [4096, 99_999_744],
  [16_384, 99_991_552],
  [65_536, 99_942_400],
])('podResize treats 100M as equal to its value rounded to pages of %i bytes', (pageBytes, memoryBytes) => {
  const actual = { ...exact, pageBytes, cpuShares: 2, cpuQuotaMicros: 0, memoryBytes };
  expect(podResize({ ...actual, memoryBytes: 100_000_000 }, actual)).toBeUndefined();
  expect(podResize({ ...actual, memoryBytes: 100_000_000 + pageBytes }, actual)).toBeDefined();
});

it('podResize treats 260m as equal to 255m only under systemd', () => {
  const wanted = { cpuShares: 2, cpuQuotaMicros: 25_500, memoryBytes: 0 };
  const actual = { ...exact, ...wanted, cpuQuotaMicros: 26_000 };
  expect(podResize(wanted, actual)).toBeDefined();
  expect(podResize(wanted, { ...actual, quotaStepMicros: 1_000 })).toBeUndefined();
  expect(podResize({ ...wanted, cpuQuotaMicros: 25_000 }, { ...actual, quotaStepMicros: 1_000 })).toBeDefined();
});
