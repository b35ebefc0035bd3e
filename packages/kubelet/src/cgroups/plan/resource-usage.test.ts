import { describe, expect, it } from 'vitest';
import {
  cgroupMounts,
  cgroupPaths,
  interfaceCounters,
  parseCpuNanosV2,
  parseMemoryV1,
  parseMemoryV2,
  parseThrottling,
  rootCgroups,
  sumUsage,
} from './resource-usage.ts';

const version1 = `25 30 0:23 / /sys/fs/cgroup ro,nosuid - tmpfs tmpfs ro,mode=755
33 25 0:30 / /sys/fs/cgroup/cpu,cpuacct rw,nosuid shared:9 - cgroup cgroup rw,cpu,cpuacct
34 25 0:31 / /sys/fs/cgroup/memory rw,nosuid shared:10 - cgroup cgroup rw,memory
35 25 0:32 / /sys/fs/cgroup/unified rw - cgroup2 cgroup2 rw`;

describe('cgroupPaths', () => {
  it.each([
    [
      'version 1, whose hierarchies may be split',
      version1,
      '8:cpu,cpuacct:/docker/a\n4:memory:/docker/a\n0::/docker/a\n',
      {
        version: 1,
        cpu: '/sys/fs/cgroup/cpu,cpuacct/docker/a',
        quota: '/sys/fs/cgroup/cpu,cpuacct/docker/a',
        memory: '/sys/fs/cgroup/memory/docker/a',
      },
    ],
    [
      'version 2',
      '30 25 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw,nsdelegate',
      '0::/system.slice/docker-a.scope\n',
      { version: 2, path: '/sys/fs/cgroup/system.slice/docker-a.scope' },
    ],
    [
      'an engine that is itself in a container',
      '30 25 0:26 /docker/outer /sys/fs/cgroup rw - cgroup2 cgroup2 rw',
      '0::/docker/outer/docker/a\n',
      { version: 2, path: '/sys/fs/cgroup/docker/a' },
    ],
    ['a machine without any', '25 30 0:23 / /sys rw - sysfs sysfs rw', '0::/a\n', undefined],
  ])('finds the folders on %s', (_, mounts, groups, expected) => {
    expect(cgroupPaths(cgroupMounts(mounts), groups)).toEqual(expected);
  });
});

describe('rootCgroups', () => {
  const split = (root: string) =>
    `33 25 0:30 ${root} /sys/fs/cgroup/cpuacct rw - cgroup cgroup rw,cpuacct\n34 25 0:31 ${root} /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory`;
  it.each([
    [
      'a machine or a cgroup namespace with version 1',
      split('/'),
      { version: 1, cpu: '/sys/fs/cgroup/cpuacct', memory: '/sys/fs/cgroup/memory' },
    ],
    [
      'a container with version 1',
      split('/docker/a'),
      { version: 1, cpu: '/sys/fs/cgroup/cpuacct', memory: '/sys/fs/cgroup/memory' },
    ],
    ['version 2', '30 25 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw', { version: 2, path: '/sys/fs/cgroup' }],
  ])('is the topmost group of %s', (_, mounts, expected) => {
    expect(rootCgroups(cgroupMounts(mounts))).toEqual(expected);
  });
});

describe('memory', () => {
  it('excludes reclaimable memory from the working set', () => {
    const stat =
      'rss 1\ninactive_file 2\ntotal_rss 30\ntotal_inactive_file 40\ntotal_pgfault 5\ntotal_pgmajfault 6\ntotal_cache 50\ntotal_swap 7\n';
    const expected = {
      usageBytes: 100,
      workingSetBytes: 60,
      rssBytes: 30,
      cacheBytes: 50,
      swapBytes: 7,
      pageFaults: 5,
      majorPageFaults: 6,
    };
    expect(parseMemoryV1('100\n', '9223372036854771712\n', stat)).toEqual({ ...expected, limitBytes: undefined });
    const stat2 = 'anon 30\nfile 50\ninactive_file 40\npgfault 5\npgmajfault 6\n';
    expect(parseMemoryV2('100\n', 'max\n', stat2, '7\n')).toEqual({ ...expected, limitBytes: undefined });
    expect(parseMemoryV2('10\n', '4096\n', stat2)).toMatchObject({ workingSetBytes: 0, limitBytes: 4096 });
  });

  it('adds up', () => {
    const one = {
      atMs: 5,
      cpuNanos: parseCpuNanosV2('usage_usec 7\nuser_usec 3\n'),
      memory: parseMemoryV2('10', 'max', ''),
      processes: 1,
    };
    expect(sumUsage([one, { ...one, atMs: 4 }])).toMatchObject({
      atMs: 5,
      cpuNanos: 14_000,
      memory: { usageBytes: 20 },
      processes: 2,
    });
  });
});

it('interfaceCounters reads what the kernel counts, without loopback', () => {
  const text = `Inter-|   Receive                                                |  Transmit
 face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
    lo:     100       1    0    0    0     0          0         0      100       1    0    0    0     0       0          0
  eth0:    1000      10    1    2    0     0          0         0     2000      20    3    4    0     0       0          0
`;
  expect(interfaceCounters(text)).toEqual([
    {
      name: 'eth0',
      rxBytes: 1000,
      rxPackets: 10,
      rxErrors: 1,
      rxDropped: 2,
      txBytes: 2000,
      txPackets: 20,
      txErrors: 3,
      txDropped: 4,
    },
  ]);
});

it.each([
  ['10000\n', 'throttled_time 1500000000', { periods: 9, throttledPeriods: 4, throttledSeconds: 1.5 }],
  ['10000 100000\n', 'throttled_usec 1500000', { periods: 9, throttledPeriods: 4, throttledSeconds: 1.5 }],
  ['-1\n', 'throttled_time 0', undefined],
  ['max 100000\n', 'throttled_usec 0', undefined],
])('reads the throttling under the quota %j', (quota, time, expected) => {
  expect(parseThrottling(quota, `nr_periods 9\nnr_throttled 4\n${time}\n`)).toEqual(expected);
});
