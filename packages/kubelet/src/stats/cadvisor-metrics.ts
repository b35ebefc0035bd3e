// GET /metrics/cadvisor: those of cAdvisor's metrics that common dashboards and rules use and this kubelet can measure.
import type { Pod } from '@wherry/api';
import { podCgroupPath } from '../cgroups/plan/pod-cgroup.ts';
import type { InterfaceCounters, MemoryUsage } from '../cgroups/plan/resource-usage.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { qosClass } from '../podspec/qos.ts';
import type { Family, Sample } from '../prometheus/exposition.ts';
import { readySandbox } from '../runtime/plan/runtime-state.ts';
import type { Measured, MeasuredNode, MeasuredPod } from './node-meter.ts';

const nanosPerSecond = 1e9;

interface Group {
  readonly labels: Sample['labels'];
  readonly measured: Measured;
  readonly startedAtMs: number;
}

const memoryMetrics: readonly (readonly [name: string, help: string, read: (memory: MemoryUsage) => number])[] = [
  [
    'container_memory_usage_bytes',
    'Current memory usage in bytes, including all memory regardless of when it was accessed',
    (memory) => memory.usageBytes,
  ],
  ['container_memory_working_set_bytes', 'Current working set in bytes.', (memory) => memory.workingSetBytes],
  ['container_memory_rss', 'Size of RSS in bytes.', (memory) => memory.rssBytes],
  ['container_spec_memory_limit_bytes', 'Memory limit for the container.', (memory) => memory.limitBytes ?? 0],
];

const networkMetrics: readonly (readonly [
  name: string,
  help: string,
  field: Exclude<keyof InterfaceCounters, 'name'>,
])[] = [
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
const groupOf = (pod: Pod): string => `/${podCgroupPath(qosClass(pod), pod.metadata?.uid ?? '')}`;

function groupsOf(node: MeasuredNode): readonly Group[] {
  return [
    { labels: labelsOf('/'), measured: node.total, startedAtMs: node.startedAtMs },
    ...node.pods.flatMap(({ pod, containers, total }) => {
      const { name = '', namespace = '' } = pod.metadata ?? {};
      const group = groupOf(pod);
      const inside = containers.map((measured) => {
        const { container } = measured;
        return {
          labels: labelsOf(`${group}/${container.id}`, container.name, container.image, container.id, namespace, name),
          measured,
          startedAtMs: container.startedAtMs ?? container.createdAtMs,
        };
      });
      if (total === undefined) return inside;
      const startedAtMs = Math.min(...inside.map((item) => item.startedAtMs));
      return [{ labels: labelsOf(group, '', '', '', namespace, name), measured: total, startedAtMs }, ...inside];
    }),
  ];
}

/** As upstream, a pod's network usage is attributed to its sandbox. */
function networkSamples(node: MeasuredNode, directory: PodDirectory, field: Exclude<keyof InterfaceCounters, 'name'>) {
  const atMs = node.total.usage.atMs;
  const samplesOf = (labels: Sample['labels'], interfaces: readonly InterfaceCounters[]): readonly Sample[] =>
    interfaces.map((item) => ({ labels: { ...labels, interface: item.name }, value: item[field], atMs }));
  const sandboxLabels = ({ pod }: MeasuredPod) => {
    const { name = '', namespace = '', uid = '' } = pod.metadata ?? {};
    const runtime = directory.runtimePod(uid);
    const sandbox = runtime === undefined ? undefined : readySandbox(runtime);
    return labelsOf(`${groupOf(pod)}/${sandbox?.id ?? ''}`, 'POD', '', sandbox?.id, namespace, name);
  };
  return [
    ...samplesOf(labelsOf('/'), node.interfaces),
    ...node.pods.flatMap((pod) => (pod.interfaces.length === 0 ? [] : samplesOf(sandboxLabels(pod), pod.interfaces))),
  ];
}

export function cadvisorMetrics(node: MeasuredNode, directory: PodDirectory, cpus: number): readonly Family[] {
  const groups = groupsOf(node);
  const family = (name: string, help: string, type: Family['type'], read: (group: Group) => number): Family => ({
    name,
    help,
    type,
    samples: groups.map((group) => ({ labels: group.labels, value: read(group), atMs: group.measured.usage.atMs })),
  });
  const cpu = family(
    'container_cpu_usage_seconds_total',
    'Cumulative cpu time consumed in seconds.',
    'counter',
    (group) => group.measured.usage.cpuNanos / nanosPerSecond,
  );
  return [
    { ...cpu, samples: cpu.samples.map((sample) => ({ ...sample, labels: { ...sample.labels, cpu: 'total' } })) },
    ...memoryMetrics.map(([name, help, read]) =>
      family(name, help, 'gauge', ({ measured }) => read(measured.usage.memory)),
    ),
    {
      name: 'container_memory_failures_total',
      help: 'Cumulative count of memory allocation failures.',
      type: 'counter',
      samples: groups.flatMap(({ labels, measured: { usage } }) => [
        {
          labels: { ...labels, failure_type: 'pgfault', scope: 'hierarchy' },
          value: usage.memory.pageFaults,
          atMs: usage.atMs,
        },
        {
          labels: { ...labels, failure_type: 'pgmajfault', scope: 'hierarchy' },
          value: usage.memory.majorPageFaults,
          atMs: usage.atMs,
        },
      ]),
    },
    ...networkMetrics.map(
      ([name, description, field]): Family => ({
        name: `container_network_${name}_total`,
        help: `Cumulative count of ${description}`,
        type: 'counter',
        samples: networkSamples(node, directory, field),
      }),
    ),
    family(
      'container_processes',
      'Number of processes running inside the container.',
      'gauge',
      ({ measured }) => measured.usage.processes,
    ),
    family(
      'container_start_time_seconds',
      'Start time of the container since unix epoch in seconds.',
      'gauge',
      ({ startedAtMs }) => startedAtMs / 1000,
    ),
    family('container_last_seen', 'Last time a container was seen by the exporter', 'gauge', ({ measured }) =>
      Math.floor(measured.usage.atMs / 1000),
    ),
    {
      name: 'machine_cpu_cores',
      help: 'Number of logical CPU cores.',
      type: 'gauge',
      samples: [{ labels: {}, value: cpus }],
    },
    {
      name: 'machine_memory_bytes',
      help: 'Amount of memory installed on the machine.',
      type: 'gauge',
      samples: [{ labels: {}, value: node.memoryCapacityBytes }],
    },
    {
      name: 'container_scrape_error',
      help: '1 if there was an error while getting container metrics, 0 otherwise',
      type: 'gauge',
      samples: [{ labels: {}, value: 0 }],
    },
  ];
}
