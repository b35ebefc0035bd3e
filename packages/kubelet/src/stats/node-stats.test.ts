import type { Pod } from '@wherry/api';
import { seededRandom, VirtualClock } from '@wherry/daemon';
import { parseSamples } from '@wherry/daemon/testing';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { ResourceUsage } from '../cgroups/plan/resource-usage.ts';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { CommandError, type RunCommand } from '../host/commands.ts';
import type { RuntimeContainer } from '../runtime/plan/runtime-state.ts';
import { diskStats } from './disk-stats.ts';
import type { Machine } from './machine.ts';
import { NodeMeter } from './node-meter.ts';
import { nodeStats } from './node-stats.ts';

const second = 1e9;

function usage(atMs: number, cpuSeconds: number, bytes: number, limitBytes?: number): ResourceUsage {
  const memory = {
    usageBytes: bytes,
    workingSetBytes: bytes,
    rssBytes: bytes,
    pageFaults: 1,
    majorPageFaults: 0,
    limitBytes,
  };
  return { atMs, cpuNanos: cpuSeconds * second, memory, processes: 1 };
}

/** The test sets the usage of the containers. */
class ToldRuntime extends HollowRuntime {
  readonly told = new Map<string, ResourceUsage>();
  override usage(id: string): ResourceUsage | undefined {
    return this.told.get(id);
  }
}

const container = (id: string): RuntimeContainer => ({
  id,
  podUid: 'u',
  name: id,
  attempt: 0,
  specHash: '',
  phase: 'running',
  createdAtMs: 0,
  startedAtMs: 0,
  image: 'i',
  imageId: '',
  sandboxId: 's',
  graceSeconds: 1,
});

const pod: Pod = {
  metadata: { name: 'web', namespace: 'default', uid: 'u' },
  spec: { containers: [], volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web-data' } }] },
};
/** The pod's claim is backed by the directory `volumePath`. */
const persistent = () => new Map([['data', { path: volumePath, kind: 'files' as const, readOnly: false }]]);
const sandbox = { id: 's', podUid: 'u', attempt: 0, ready: true, createdAtMs: 0, hostNetwork: false, pid: 7 };

let volumePath: string;
let clock: VirtualClock;
let runtime: ToldRuntime;
let containers: RuntimeContainer[];
const directory = {
  find: () => pod,
  list: () => [pod],
  runtimePod: () => ({ uid: 'u', name: 'web', namespace: 'default', sandboxes: [sandbox], containers }),
};
const counters = {
  rxBytes: 5,
  rxPackets: 1,
  rxErrors: 0,
  rxDropped: 2,
  txBytes: 6,
  txPackets: 3,
  txErrors: 0,
  txDropped: 4,
};
const disk = { device: '8:0', reads: 3, writes: 4, readBytes: 512, writtenBytes: 1024 };
const machine: Machine = {
  total: () => usage(clock.now(), 1000, 1000),
  ownProcess: () => usage(clock.now(), 1, 10),
  disks: () => [{ ...disk, reads: 70, path: '/dev/sda' }],
  interfaces: (pid) => [{ name: pid === 7 ? 'eth0' : 'node0', ...counters }],
};

/** In the place of `stat` and `du`, which volume-meter.host.test.ts runs. */
const runCommand: RunCommand = async (program, args) => {
  if (args.includes('/not/there')) {
    throw new CommandError(`${program} failed`);
  }
  if (program === 'stat') {
    return '4096 100 50 30 20\n';
  }
  return `${args.includes('--inodes') ? 12 : 8192}\t${volumePath}\n`;
};

beforeEach(() => {
  volumePath = import.meta.dirname;
  clock = new VirtualClock(0);
  runtime = new ToldRuntime({ clock, random: seededRandom(1) });
  containers = [container('a'), container('b')];
});

const meterOf = () => new NodeMeter({ nodeName: 'n', memoryCapacityBytes: 1000, directory, runtime, machine, clock });

describe('NodeMeter', () => {
  it('computes the rate since the start at first, then since the last reading that is old enough', async () => {
    const meter = meterOf();
    const rateAfter = async (ms: number, cpuSeconds: number) => {
      await clock.advance(ms);
      runtime.told.set('a', usage(clock.now(), cpuSeconds, 1));
      return meter.measure().pods[0]?.containers[0]?.nanoCores;
    };
    expect(await rateAfter(10_000, 5)).toBe(0.5 * second);
    expect(await rateAfter(10_000, 5)).toBe(0);
    expect(await rateAfter(1_000, 6)).toBe(0);
    expect(await rateAfter(9_000, 15)).toBe(second);
  });

  it('counts the usage of a virtual node’s pods and kubelet, including deleted pods', () => {
    const meter = meterOf();
    runtime.told.set('a', usage(0, 5, 100)).set('b', usage(0, 7, 200));
    expect(meter.measure().total.usage).toMatchObject({ cpuNanos: 13 * second, memory: { usageBytes: 310 } });
    containers = [container('b')];
    runtime.told.set('b', usage(0, 8, 200));
    expect(meter.measure().total.usage).toMatchObject({ cpuNanos: 14 * second, memory: { usageBytes: 210 } });
  });
});

describe('NodeStats', () => {
  const logger = { warn: vi.fn() };
  const statsOf = () => {
    const description = {
      name: 'n',
      ips: [],
      architecture: '',
      labels: {},
      taints: [],
      cpuMillis: 2000,
      memoryBytes: 1000,
      ephemeralStorageBytes: 0,
      podsMax: 1,
      kubeletPort: 1,
    };
    const place = {
      machine,
      disks: diskStats({ rootDirectory: '/proc/self', persistent, runtime, clock }, runCommand),
    };
    return nodeStats({ description, directory, runtime, clock, logger, probes: () => [], place });
  };
  const answer = async (path: string) => (await statsOf().answer(new URL(path, 'https://kubelet')))?.body;

  beforeEach(async () => {
    await clock.advance(2_000);
    runtime.told.set('a', usage(2_000, 5, 100, 150)).set('b', usage(2_000, 7, 200, 250));
  });

  it.each([
    ['/metrics/resource', 'resource_scrape_error'],
    ['/metrics/cadvisor', 'container_scrape_error'],
  ])('reports a failed measurement in %s', async (path, name) => {
    const samples = async () => (await answer(path)).match(/^\w.*/gm);
    expect(await samples()).toContain(`${name} 0`);
    const err = new Error('EIO');
    vi.spyOn(runtime, 'usage').mockImplementationOnce(() => {
      throw err;
    });
    expect(await samples()).toEqual([`${name} 1`]);
    expect(logger.warn).toHaveBeenLastCalledWith({ err }, expect.any(String));
  });

  it.runIf(process.platform === 'linux')('serves the summary in the shape of stats/v1alpha1', async () => {
    const summary = JSON.parse((await answer('/stats/summary')) ?? '') as object;
    const disk = { capacityBytes: expect.any(Number), usedBytes: 0, inodesUsed: 0 };
    expect(summary).toMatchObject({
      node: {
        nodeName: 'n',
        systemContainers: [
          { name: 'kubelet' },
          { name: 'pods', memory: { workingSetBytes: 300, availableBytes: 700 } },
        ],
        cpu: { usageCoreNanoSeconds: 13 * second },
        memory: { availableBytes: 690 },
        network: { name: 'node0' },
        fs: {},
        runtime: { imageFs: {}, containerFs: {} },
        swap: { swapUsageBytes: expect.any(Number) },
        rlimit: { maxpid: expect.any(Number) },
      },
      pods: [
        {
          podRef: { name: 'web', namespace: 'default', uid: 'u' },
          cpu: { time: '1970-01-01T00:00:02Z', usageNanoCores: 6 * second, usageCoreNanoSeconds: 12 * second },
          memory: { availableBytes: 100, workingSetBytes: 300, rssBytes: 300, pageFaults: 2, majorPageFaults: 0 },
          network: { name: 'eth0', rxBytes: 5, txBytes: 6, interfaces: [{ name: 'eth0' }] },
          containers: [{ name: 'a', rootfs: disk, logs: disk, memory: { availableBytes: 50 } }, { name: 'b' }],
          volume: [
            { name: 'data', pvcRef: { name: 'web-data', namespace: 'default' }, inodesUsed: expect.any(Number) },
          ],
          'ephemeral-storage': disk,
        },
      ],
    });
    expect(JSON.parse((await answer('/stats/summary?only_cpu_and_memory=true')) ?? '')).not.toHaveProperty('node.fs');
  });

  it('serves the resource metrics for autoscalers, with the time of each reading', async () => {
    const text = await answer('/metrics/resource');
    expect(text).toContain('\ncontainer_cpu_usage_seconds_total{container="a",namespace="default",pod="web"} 5 2000\n');
    expect(text).toContain('\npod_memory_working_set_bytes{namespace="default",pod="web"} 300 2000\n');
    expect(text).toContain('\nnode_cpu_usage_seconds_total 13 2000\n');
  });

  it('serves cAdvisor’s names', async () => {
    const text = await answer('/metrics/cadvisor');
    const labels = 'container="a",id="/kubepods/besteffort/podu/a",image="i",name="a",namespace="default",pod="web"';
    expect(text).toContain(`\ncontainer_cpu_usage_seconds_total{${labels},cpu="total"} 5 2000\n`);
    expect(text).toMatch(
      /\ncontainer_network_receive_bytes_total{container="",.*image="[^"]+",name="s".*interface="eth0"} 5 /,
    );
    expect(text).toContain('\nmachine_cpu_cores 2\n');
  });

  describe('with a different value in each field', () => {
    beforeEach(() => {
      containers = [{ ...container('a'), createdAtMs: 1_000, startedAtMs: 1_500 }];
      const memory = { usageBytes: 90, workingSetBytes: 80, rssBytes: 70, cacheBytes: 20, swapBytes: 10 };
      const throttling = { periods: 9, throttledPeriods: 4, throttledSeconds: 1 };
      const plain = usage(2_000, 2.5, 0);
      runtime.told.set('a', { ...plain, memory: { ...plain.memory, ...memory }, throttling, disks: [disk] });
    });

    it('serves the stable metrics in seconds and bytes', async () => {
      // The node's usage includes the kubelet's, which is 1 s and 10 bytes.
      expect(parseSamples(await answer('/metrics/resource'))).toEqual({
        'container_cpu_usage_seconds_total{container=a,namespace=default,pod=web}': 2.5,
        'container_memory_working_set_bytes{container=a,namespace=default,pod=web}': 80,
        'container_start_time_seconds{container=a,namespace=default,pod=web}': 1.5,
        'pod_cpu_usage_seconds_total{namespace=default,pod=web}': 2.5,
        'pod_memory_working_set_bytes{namespace=default,pod=web}': 80,
        node_cpu_usage_seconds_total: 3.5,
        node_memory_working_set_bytes: 90,
        resource_scrape_error: 0,
      });
    });

    it('serves each field under cAdvisor’s name for it', async () => {
      const samples = Object.entries(parseSamples(await answer('/metrics/cadvisor')));
      const ofContainer = samples.filter(([series]) => /container=a,|interface=eth0/.test(series));
      expect(Object.fromEntries(ofContainer.map(([series, value]) => [series.split('{')[0], value]))).toMatchObject({
        container_cpu_usage_seconds_total: 2.5,
        container_cpu_cfs_periods_total: 9,
        container_cpu_cfs_throttled_periods_total: 4,
        container_memory_usage_bytes: 90,
        container_memory_working_set_bytes: 80,
        container_memory_rss: 70,
        container_memory_cache: 20,
        container_memory_swap: 10,
        container_fs_reads_total: 3,
        container_fs_writes_total: 4,
        container_fs_reads_bytes_total: 512,
        container_fs_writes_bytes_total: 1024,
        container_network_receive_bytes_total: 5,
        container_network_receive_packets_total: 1,
        container_network_receive_packets_dropped_total: 2,
        container_network_transmit_bytes_total: 6,
        container_network_transmit_packets_total: 3,
        container_network_transmit_packets_dropped_total: 4,
      });
    });
  });

  it('serves the limits of containers, and their OOM kills', async () => {
    containers = [{ ...container('a'), cgroup: { cpuShares: 102, cpuQuotaMicros: 10_000, memoryBytes: 0 } }];
    runtime.told.set('a', { ...usage(2_000, 5, 100), oomKills: 2, threads: 7 });
    const lines = (await answer('/metrics/cadvisor')).match(/^container_(spec_cpu|oom|threads)\w*{container="a".*/gm);
    expect(lines.map((line) => line.replace(/{.*}/, '')).sort()).toEqual([
      'container_oom_events_total 2 2000',
      'container_spec_cpu_period 100000 2000',
      'container_spec_cpu_quota 10000 2000',
      'container_spec_cpu_shares 102 2000',
      'container_threads 7 2000',
    ]);
  });

  it('serves throttling only of containers with a limit, and disks by their names', async () => {
    const throttling = { periods: 9, throttledPeriods: 4, throttledSeconds: 1 };
    runtime.told.set('a', { ...usage(2_000, 5, 100), throttling, disks: [disk] });
    const lines = (await answer('/metrics/cadvisor'))?.match(
      /^container_(cpu_cfs_throttled_periods|fs_reads)_total.*/gm,
    );
    expect(lines?.map((line) => line.replace(/,id=.*pod="\w*"/, ''))).toEqual([
      'container_cpu_cfs_throttled_periods_total{container="a"} 4 2000',
      'container_fs_reads_total{container="",device="/dev/sda"} 70 2000',
      'container_fs_reads_total{container="a",device="/dev/sda"} 3 2000',
    ]);
  });

  it('reports the usage of claimed volumes', async () => {
    const of = '{namespace=default,persistentvolumeclaim=web-data}';
    expect(parseSamples(await statsOf().volumes())).toEqual({
      [`kubelet_volume_stats_capacity_bytes${of}`]: 100 * 4096,
      [`kubelet_volume_stats_available_bytes${of}`]: 50 * 4096,
      [`kubelet_volume_stats_used_bytes${of}`]: 8192,
      [`kubelet_volume_stats_inodes${of}`]: 30,
      [`kubelet_volume_stats_inodes_free${of}`]: 20,
      [`kubelet_volume_stats_inodes_used${of}`]: 12,
    });
  });

  it.runIf(process.platform === 'linux')('leaves out volumes that are removed during the measurement', async () => {
    volumePath = '/not/there';
    const summary = JSON.parse((await answer('/stats/summary')) ?? '') as object;
    expect(summary).toMatchObject({ pods: [{ podRef: { name: 'web' }, 'ephemeral-storage': {} }] });
    expect(summary).not.toHaveProperty('pods.0.volume');
    expect(await statsOf().volumes()).not.toContain('web-data');
  });

  it('does not handle other paths', async () => expect(await answer('/metrics')).toBeUndefined());
});
