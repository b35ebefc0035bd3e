// GET /metrics/resource, the source of the metrics-server. Names, labels and units are upstream's stable ones.
// Upstream: pkg/kubelet/metrics/collectors/resource_metrics.go.
import type { Family, Sample } from '../prometheus/exposition.ts';
import type { Measured, MeasuredContainer, MeasuredNode } from './node-meter.ts';

const nanosPerSecond = 1e9;

const cpu = ({ usage }: Measured, labels: Sample['labels']): Sample => ({
  labels,
  value: usage.cpuNanos / nanosPerSecond,
  atMs: usage.atMs,
});
const memory = ({ usage }: Measured, labels: Sample['labels']): Sample => ({
  labels,
  value: usage.memory.workingSetBytes,
  atMs: usage.atMs,
});

export function resourceMetrics(node: MeasuredNode): readonly Family[] {
  const pods = node.pods.flatMap(({ pod, total }) => (total === undefined ? [] : [{ total, labels: podLabels(pod) }]));
  const containers = node.pods.flatMap(({ pod, containers: all }) =>
    all.map((measured) => ({ measured, labels: { container: measured.container.name, ...podLabels(pod) } })),
  );
  const startedAt = ({ container }: MeasuredContainer) => (container.startedAtMs ?? container.createdAtMs) / 1000;
  return [
    {
      name: 'container_cpu_usage_seconds_total',
      help: '[STABLE] Cumulative cpu time consumed by the container in core-seconds',
      type: 'counter',
      samples: containers.map(({ measured, labels }) => cpu(measured, labels)),
    },
    {
      name: 'container_memory_working_set_bytes',
      help: '[STABLE] Current working set of the container in bytes',
      type: 'gauge',
      samples: containers.map(({ measured, labels }) => memory(measured, labels)),
    },
    {
      name: 'container_start_time_seconds',
      help: '[STABLE] Start time of the container since unix epoch in seconds',
      type: 'gauge',
      samples: containers.map(({ measured, labels }) => ({ labels, value: startedAt(measured) })),
    },
    {
      name: 'node_cpu_usage_seconds_total',
      help: '[STABLE] Cumulative cpu time consumed by the node in core-seconds',
      type: 'counter',
      samples: [cpu(node.total, {})],
    },
    {
      name: 'node_memory_working_set_bytes',
      help: '[STABLE] Current working set of the node in bytes',
      type: 'gauge',
      samples: [memory(node.total, {})],
    },
    {
      name: 'pod_cpu_usage_seconds_total',
      help: '[STABLE] Cumulative cpu time consumed by the pod in core-seconds',
      type: 'counter',
      samples: pods.map(({ total, labels }) => cpu(total, labels)),
    },
    {
      name: 'pod_memory_working_set_bytes',
      help: '[STABLE] Current working set of the pod in bytes',
      type: 'gauge',
      samples: pods.map(({ total, labels }) => memory(total, labels)),
    },
    {
      name: 'resource_scrape_error',
      help: '[STABLE] 1 if there was an error while getting container metrics, 0 otherwise',
      type: 'gauge',
      samples: [{ labels: {}, value: 0 }],
    },
  ];
}

function podLabels({ metadata }: { readonly metadata?: { readonly name?: string; readonly namespace?: string } }) {
  return { namespace: metadata?.namespace ?? '', pod: metadata?.name ?? '' };
}
