// GET /metrics/resource, the source of the metrics-server. Names, labels and units are upstream's stable ones.
// Upstream: pkg/kubelet/metrics/collectors/resource_metrics.go.

import type { BoundPod } from '@wherry/api';
import type { ResourceUsage } from '../cgroups/plan/resource-usage.ts';
import { counter, type Family, gauge, type Sample } from '../prometheus/exposition.ts';
import type { MeasuredNode } from './node-meter.ts';

const NANOS_PER_SECOND = 1e9;

interface Subject {
  readonly labels: Sample['labels'];
  readonly usage: ResourceUsage;
}

/** CPU and memory of the node, or of its pods or containers. */
function usageFamilies(kind: 'node' | 'pod' | 'container', subjects: readonly Subject[]): readonly Family[] {
  const samples = (read: (usage: ResourceUsage) => number) =>
    subjects.map(({ labels, usage }) => ({ labels, value: read(usage), atMs: usage.atMs }));
  const cpu = samples(({ cpuNanos }) => cpuNanos / NANOS_PER_SECOND);
  const memory = samples((usage) => usage.memory.workingSetBytes);
  return [
    counter(
      `${kind}_cpu_usage_seconds_total`,
      `[STABLE] Cumulative cpu time consumed by the ${kind} in core-seconds`,
      cpu,
    ),
    gauge(`${kind}_memory_working_set_bytes`, `[STABLE] Current working set of the ${kind} in bytes`, memory),
  ];
}

export function resourceMetrics(node: MeasuredNode): readonly Family[] {
  const labelsOf = ({ metadata }: BoundPod) => ({ namespace: metadata.namespace, pod: metadata.name });
  const pods = node.pods.flatMap(({ pod, total }) =>
    total === undefined ? [] : [{ ...total, labels: labelsOf(pod) }],
  );
  const containers = node.pods.flatMap(({ pod, containers: all }) =>
    all.map((measured) => ({ ...measured, labels: { container: measured.container.name, ...labelsOf(pod) } })),
  );
  const starts = containers.map(({ labels, container }) => ({
    labels,
    value: (container.startedAtMs ?? container.createdAtMs) / 1000,
  }));
  return [
    ...usageFamilies('container', containers),
    gauge('container_start_time_seconds', '[STABLE] Start time of the container since unix epoch in seconds', starts),
    ...usageFamilies('node', [{ ...node.total, labels: {} }]),
    ...usageFamilies('pod', pods),
  ];
}
