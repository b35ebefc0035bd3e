import type { Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import {
  diskLimitViolation,
  isMet,
  memoryObservation,
  type Observations,
  type PodUsage,
  parseThresholds,
  pressureMessage,
  rankForEviction,
} from './eviction.ts';

const mib = 1024 * 1024;
const well = { available: 80, capacity: 100 };
const observed = (more: Partial<Observations>): Observations => ({
  'memory.available': { available: 1000 * mib, capacity: 4000 * mib },
  'nodefs.available': well,
  'nodefs.inodesFree': well,
  'pid.available': well,
  ...more,
});

describe('parseThresholds', () => {
  it('reads amounts, shares and grace periods', () => {
    const soft = parseThresholds(['nodefs.available<15%'], ['nodefs.available=1m30s']);
    expect(soft).toEqual([{ signal: 'nodefs.available', min: { share: 0.15 }, graceMs: 90_000 }]);
    expect(parseThresholds(['memory.available<100Mi'])[0]).toMatchObject({ min: { amount: 100 * mib }, graceMs: 0 });
  });

  it('names an invalid threshold', () => {
    expect(() => parseThresholds(['memory<1'])).toThrow('eviction threshold "memory<1"');
  });

  it.each(['0%', '100%'])('treats %s as no threshold', (value) => {
    expect(parseThresholds([`nodefs.available<${value}`])).toEqual([]);
  });

  it.each([
    ['nodefs.available<-5%', undefined, 'must be >= 0%: -5%'],
    ['nodefs.available<150%', undefined, 'must be <= 100%: 150%'],
    ['nodefs.available<ten%', undefined, 'Cannot read eviction threshold'],
    ['nodefs.available<%', undefined, 'Cannot read eviction threshold'],
    ['memory.available<-1Mi', undefined, 'must be positive: -1Mi'],
    ['memory.available<1Gi', [], 'grace period must be specified for the soft eviction threshold memory.available'],
    ['memory.available<1Gi', ['memory.available=-30s'], 'Cannot read the eviction grace period'],
    ['memory.available<1Gi', ['memory.available=1m', 'mem.available=1m'], 'unsupported eviction signal mem.available'],
  ])('rejects %s with the grace periods %j', (threshold, graces, message) => {
    expect(() => parseThresholds([threshold], graces)).toThrow(message);
  });

  it.each([
    ['imagefs.available', 'nodefs.available'],
    ['imagefs.inodesFree', 'nodefs.inodesFree'],
    ['allocatableMemory.available', 'memory.available'],
  ])('checks %s against the observation of %s', (signal, source) => {
    const met = (now: Observations) => parseThresholds([`${signal}<15%`]).map((threshold) => isMet(threshold, now));
    expect(met(observed({}))).toEqual([false]);
    expect(met(observed({ [source]: { available: 14, capacity: 100 } }))).toEqual([true]);
  });

  it('ignores containerfs, which always follows nodefs', () => {
    expect(parseThresholds(['containerfs.available<15%', 'containerfs.inodesFree<5%'])).toEqual([]);
  });
});

it('isMet compares with an amount or a share', () => {
  const [memory, disk] = parseThresholds(['memory.available<100Mi', 'nodefs.available<10%']);
  if (memory === undefined || disk === undefined) {
    throw new Error('two thresholds expected');
  }
  expect(isMet(memory, observed({}))).toBe(false);
  expect(isMet(memory, observed({ 'memory.available': { available: 99 * mib, capacity: 4000 * mib } }))).toBe(true);
  expect(isMet(disk, observed({}))).toBe(false);
  expect(isMet(disk, observed({ 'nodefs.available': { available: 9, capacity: 100 } }))).toBe(true);
});

function uses(name: string, memoryMib: number, requestMib: number, priority = 0): PodUsage {
  const requests = { memory: `${requestMib}Mi` };
  const pod: Pod = { metadata: { name }, spec: { priority, containers: [{ name: 'c', resources: { requests } }] } };
  const memoryBytes = memoryMib * mib;
  const containers = [{ name: 'c', memoryBytes, diskBytes: 0 }];
  return { pod, memoryBytes, diskBytes: 0, inodes: 0, processes: 1, containers, emptyDirs: new Map() };
}

describe('rankForEviction', () => {
  const [memory] = parseThresholds(['memory.available<100Mi']);
  if (memory === undefined) {
    throw new Error('a threshold expected');
  }

  it('ranks pods above their request first, then by priority, then by the excess', () => {
    const pods = [
      uses('modest', 10, 100),
      uses('important', 500, 100, 1000),
      uses('greedy', 300, 100),
      uses('greedier', 400, 100),
    ];
    const names = rankForEviction(pods, memory).map(({ pod }) => pod.metadata?.name);
    expect(names).toEqual(['greedier', 'greedy', 'important', 'modest']);
  });

  it.each([
    ['pid.available', 'processes'],
    ['nodefs.inodesFree', 'inodes'],
    ['nodefs.available', 'diskBytes'],
  ])('ranks by priority and then by usage for %s', (signal, field) => {
    const pod = (name: string, used: number, priority = 0) => ({ ...uses(name, 0, 0, priority), [field]: used });
    const pods = [pod('important', 900, 10), pod('small', 5), pod('large', 50)];
    const ranked = parseThresholds([`${signal}<5%`]).flatMap((threshold) => rankForEviction(pods, threshold));
    expect(ranked.map(({ pod }) => pod.metadata?.name)).toEqual(['large', 'small', 'important']);
  });

  it('names a pod-level memory request in the message', () => {
    const spec = { containers: [], resources: { requests: { memory: '200Mi' } } };
    const usage = { ...uses('p', 300, 0), pod: { metadata: { name: 'p' }, spec } };
    expect(pressureMessage(usage, memory, observed({}))).toContain(
      'available: 1000Mi. Pod p was using 300Mi, request is 200Mi, has larger consumption of memory. ',
    );
  });

  it('holds a sidecar to its own request and limit', () => {
    const usage = uses('greedy', 300, 100);
    const resources = { requests: { memory: '200Mi' }, limits: { 'ephemeral-storage': '1Mi' } };
    const pod = { spec: { containers: [], initContainers: [{ name: 'c', restartPolicy: 'Always', resources }] } };
    expect(pressureMessage({ ...usage, pod }, memory, observed({}))).toContain('request is 200Mi');
    const containers = [{ name: 'c', memoryBytes: 0, diskBytes: 2 * mib }];
    expect(diskLimitViolation({ ...usage, pod, containers })?.message).toContain('Container c exceeded');
  });

  it('gives upstream’s eviction message', () => {
    const low = observed({ 'memory.available': { available: 50 * mib, capacity: 4000 * mib } });
    expect(pressureMessage(uses('greedy', 300, 100), memory, low)).toBe(
      'The node was low on resource: memory. Threshold quantity: 100Mi, available: 50Mi. ' +
        'Container c was using 300Mi, request is 100Mi, has larger consumption of memory. ',
    );
  });
});

describe('diskLimitViolation', () => {
  const writes = (spec: Partial<NonNullable<Pod['spec']>>, more: Partial<PodUsage>): PodUsage => ({
    ...uses('p', 0, 0),
    pod: { spec: { containers: [{ name: 'c' }], ...spec } },
    ...more,
  });
  const volumes = [{ name: 'd', emptyDir: { sizeLimit: '5Mi' } }];
  const limited = [{ name: 'c', resources: { limits: { 'ephemeral-storage': '5Mi' } } }];

  it.each([
    {
      name: 'a volume',
      usage: writes({ volumes }, { emptyDirs: new Map([['d', 6 * mib]]) }),
      message: 'Usage of EmptyDir volume "d" exceeds the limit "5Mi". ',
    },
    {
      name: 'a pod as a whole',
      usage: writes({ containers: limited }, { diskBytes: 10 * mib }),
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 5Mi. ',
    },
    {
      name: 'a container',
      usage: writes({ containers: limited }, { containers: [{ name: 'c', memoryBytes: 0, diskBytes: 6 * mib }] }),
      message: 'Container c exceeded its local ephemeral storage limit "5Mi". ',
    },
    {
      name: 'nothing within the limits',
      usage: writes({ containers: limited, volumes }, { diskBytes: 4 * mib }),
      message: undefined,
    },
  ])('names $name', ({ usage, message }) => expect(diskLimitViolation(usage)?.message).toBe(message));
});

it('memoryObservation is the pods’ unused share when the node is only part of its machine', () => {
  const machine = { available: 500, capacity: 1000 };
  const pods = { usageBytes: 90, workingSetBytes: 80, rssBytes: 0, pageFaults: 0, majorPageFaults: 0 };
  expect(memoryObservation(machine, undefined)).toBe(machine);
  expect(memoryObservation(machine, { ...pods, limitBytes: undefined })).toBe(machine);
  expect(memoryObservation(machine, { ...pods, limitBytes: 1000 })).toBe(machine);
  expect(memoryObservation(machine, { ...pods, limitBytes: 100 })).toEqual({ available: 20, capacity: 100 });
});
