// GET /metrics/cadvisor: those of cAdvisor's metrics that common dashboards and rules use and this kubelet can measure.

import type { BoundPod } from '@wherry/api';
import { SANDBOX_IMAGE_REFERENCE } from '@wherry/images';
import { type CgroupLimits, PERIOD_MICROS } from '../cgroups/plan/container-cgroup.ts';
import { podCgroupPath } from '../cgroups/plan/pod-cgroup.ts';
import type { InterfaceCounters, ResourceUsage } from '../cgroups/plan/resource-usage.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { qosClass } from '../podspec/qos.ts';
import { counter, type Family, gauge, type Sample, single } from '../prometheus/exposition.ts';
import { type RuntimeSandbox, readySandbox } from '../runtime/plan/runtime-state.ts';
import type { Machine } from './machine.ts';
import type { Measured, MeasuredNode, MeasuredPod } from './node-meter.ts';

const NANOS_PER_SECOND = 1e9;

interface Group {
  readonly labels: Sample['labels'];
  readonly measured: Measured;
  readonly startedAtMs: number;
  readonly limits?: CgroupLimits | undefined;
}

/** Undefined where a group has no such series. */
type Reader = (usage: ResourceUsage) => number | undefined;

const memoryMetrics: readonly (readonly [name: string, help: string, read: Reader])[] = [
  [
    'container_memory_usage_bytes',
    'Current memory usage in bytes, including all memory regardless of when it was accessed',
    ({ memory }) => memory.usageBytes,
  ],
  ['container_memory_working_set_bytes', 'Current working set in bytes.', ({ memory }) => memory.workingSetBytes],
  ['container_memory_rss', 'Size of RSS in bytes.', ({ memory }) => memory.rssBytes],
  ['container_memory_cache', 'Number of bytes of page cache memory.', ({ memory }) => memory.cacheBytes],
  ['container_memory_swap', 'Container swap usage in bytes.', ({ memory }) => memory.swapBytes],
  ['container_spec_memory_limit_bytes', 'Memory limit for the container.', ({ memory }) => memory.limitBytes ?? 0],
];

type LimitReader = (limits: CgroupLimits) => number | undefined;

const cpuLimitMetrics: readonly (readonly [name: string, help: string, read: LimitReader])[] = [
  ['period', 'CPU period of the container.', () => PERIOD_MICROS],
  ['quota', 'CPU quota of the container.', ({ cpuQuotaMicros }) => (cpuQuotaMicros > 0 ? cpuQuotaMicros : undefined)],
  ['shares', 'CPU share of the container.', ({ cpuShares }) => cpuShares],
];

const throttlingMetrics = [
  ['periods', 'Number of elapsed enforcement period intervals.', 'periods'],
  ['throttled_periods', 'Number of throttled period intervals.', 'throttledPeriods'],
  ['throttled_seconds', 'Total time duration the container has been throttled.', 'throttledSeconds'],
] as const;

const diskMetrics = [
  ['reads', 'reads completed', 'reads'],
  ['writes', 'writes completed', 'writes'],
  ['reads_bytes', 'bytes read', 'readBytes'],
  ['writes_bytes', 'bytes written', 'writtenBytes'],
] as const;

type Disks = ReturnType<Machine['disks']>;

type Counter = Exclude<keyof InterfaceCounters, 'name'>;

const networkMetrics: readonly (readonly [name: string, help: string, field: Counter])[] = [
  ['receive_bytes', 'bytes received', 'rxBytes'],
  ['receive_packets', 'packets received', 'rxPackets'],
  ['receive_errors', 'errors encountered while receiving', 'rxErrors'],
  ['receive_packets_dropped', 'packets dropped while receiving', 'rxDropped'],
  ['transmit_bytes', 'bytes transmitted', 'txBytes'],
  ['transmit_packets', 'packets transmitted', 'txPackets'],
  ['transmit_errors', 'errors encountered while transmitting', 'txErrors'],
  ['transmit_packets_dropped', 'packets dropped while transmitting', 'txDropped'],
];

function labelsOf(id: string, container = '', image = '', name = '', namespace = '', pod = ''): Sample['labels'] {
  return { container, id, image, name, namespace, pod };
}

/** Upstream's cgroup path, whatever the real path is on this node. */
const groupOf = (pod: BoundPod): string => `/${podCgroupPath(qosClass(pod), pod.metadata.uid)}`;

function sandboxOf({ metadata }: BoundPod, directory: PodDirectory): RuntimeSandbox | undefined {
  const runtime = directory.runtimePod(metadata.uid);
  return runtime && readySandbox(runtime);
}

function groupsOf(node: MeasuredNode, directory: PodDirectory): readonly Group[] {
  return [
    { labels: labelsOf('/'), measured: node.total, startedAtMs: node.startedAtMs },
    ...node.pods.flatMap(({ pod, containers, total }) => {
      const { name, namespace } = pod.metadata;
      const group = groupOf(pod);
      const inside = containers.map((measured) => {
        const { container } = measured;
        return {
          labels: labelsOf(`${group}/${container.id}`, container.name, container.image, container.id, namespace, name),
          measured,
          startedAtMs: container.startedAtMs ?? container.createdAtMs,
          limits: container.cgroup,
        };
      });
      if (total === undefined) {
        return inside;
      }
      const startedAtMs = Math.min(...inside.map((item) => item.startedAtMs));
      const limits = sandboxOf(pod, directory)?.cgroup;
      return [
        { labels: labelsOf(group, '', '', '', namespace, name), measured: total, startedAtMs, limits },
        ...inside,
      ];
    }),
  ];
}

/** As upstream, a pod's network usage is attributed to its sandbox. */
function networkSamples(node: MeasuredNode, directory: PodDirectory, field: Counter) {
  const atMs = node.total.usage.atMs;
  const samplesOf = (labels: Sample['labels'], interfaces: readonly InterfaceCounters[]): readonly Sample[] =>
    interfaces.map((item) => ({ labels: { ...labels, interface: item.name }, value: item[field], atMs }));
  const sandboxLabels = ({ pod }: MeasuredPod) => {
    const { name, namespace } = pod.metadata;
    const id = sandboxOf(pod, directory)?.id ?? '';
    return labelsOf(`${groupOf(pod)}/${id}`, '', SANDBOX_IMAGE_REFERENCE, id, namespace, name);
  };
  return [
    ...samplesOf(labelsOf('/'), node.interfaces),
    ...node.pods.flatMap((pod) => (pod.interfaces.length === 0 ? [] : samplesOf(sandboxLabels(pod), pod.interfaces))),
  ];
}

/** The node's series are those of the machine's disks that have been used. */
function diskSamples(groups: readonly Group[], disks: Disks, field: (typeof diskMetrics)[number][2]) {
  const paths = new Map(disks.map(({ device, path }) => [device, path]));
  const usedDisks = disks.filter(({ reads, writes }) => reads + writes > 0);
  return groups.flatMap(({ labels, measured: { usage } }) => {
    const isNode = labels['id'] === '/';
    const counted = isNode ? usedDisks : (usage.disks ?? []);
    return counted.map((disk) => ({
      labels: { ...labels, device: paths.get(disk.device) ?? disk.device },
      value: disk[field],
      atMs: usage.atMs,
    }));
  });
}

export function cadvisorMetrics(
  node: MeasuredNode,
  directory: PodDirectory,
  cpus: number,
  disks: Disks,
): readonly Family[] {
  const groups = groupsOf(node, directory);
  const each = (read: Reader, more: Sample['labels'] = {}): readonly Sample[] =>
    groups.flatMap(({ labels, measured: { usage } }) => {
      const value = read(usage);
      return value === undefined ? [] : [{ labels: { ...labels, ...more }, value, atMs: usage.atMs }];
    });
  const eachLimit = (read: LimitReader): readonly Sample[] =>
    groups.flatMap(({ labels, limits, measured: { usage } }) => {
      const value = limits && read(limits);
      return value === undefined ? [] : [{ labels, value, atMs: usage.atMs }];
    });
  const cpu = each(({ cpuNanos }) => cpuNanos / NANOS_PER_SECOND, { cpu: 'total' });
  const failures = groups.flatMap(({ labels, measured: { usage } }) =>
    Object.entries({ pgfault: usage.memory.pageFaults, pgmajfault: usage.memory.majorPageFaults }).map(
      ([failure_type, value]) => ({ labels: { ...labels, failure_type, scope: 'hierarchy' }, value, atMs: usage.atMs }),
    ),
  );
  const processes = each((usage) => usage.processes);
  const starts = groups.map(({ labels, measured, startedAtMs }) => ({
    labels,
    value: startedAtMs / 1000,
    atMs: measured.usage.atMs,
  }));
  const lastSeen = each(({ atMs }) => Math.floor(atMs / 1000));
  return [
    counter('container_cpu_usage_seconds_total', 'Cumulative cpu time consumed in seconds.', cpu),
    ...throttlingMetrics.map(([name, help, field]) =>
      counter(
        `container_cpu_cfs_${name}_total`,
        help,
        each(({ throttling }) => throttling?.[field]),
      ),
    ),
    ...cpuLimitMetrics.map(([name, help, read]) => gauge(`container_spec_cpu_${name}`, help, eachLimit(read))),
    ...diskMetrics.map(([name, what, field]) =>
      counter(`container_fs_${name}_total`, `Cumulative count of ${what}`, diskSamples(groups, disks, field)),
    ),
    ...memoryMetrics.map(([name, help, read]) => gauge(name, help, each(read))),
    counter('container_memory_failures_total', 'Cumulative count of memory allocation failures.', failures),
    ...networkMetrics.map(([name, what, field]) =>
      counter(`container_network_${name}_total`, `Cumulative count of ${what}`, networkSamples(node, directory, field)),
    ),
    counter(
      'container_oom_events_total',
      'Count of out of memory events observed for the container',
      each(({ oomKills }) => oomKills),
    ),
    gauge(
      'container_threads',
      'Number of threads running inside the container',
      each(({ threads }) => threads),
    ),
    gauge('container_processes', 'Number of processes running inside the container.', processes),
    gauge('container_start_time_seconds', 'Start time of the container since unix epoch in seconds.', starts),
    gauge('container_last_seen', 'Last time a container was seen by the exporter', lastSeen),
    gauge('machine_cpu_cores', 'Number of logical CPU cores.', single(cpus)),
    gauge('machine_memory_bytes', 'Amount of memory installed on the machine.', single(node.memoryCapacityBytes)),
  ];
}
