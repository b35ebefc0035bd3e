// Sorts pods by whether their metrics are usable. Upstream: pkg/controller/podautoscaler/replica_calculator.go,
// groupPods.

import { allContainers, isSidecar, milliValue, type Pod, type Stored } from '@wherry/api';
import { ownValue, parseApiTime } from '@wherry/formats';
import { MetricFailure, type PodMetrics } from './readings.ts';

/** Upstream's flags for pods that started recently. */
export interface ReadinessSettings {
  /**
   * A starting pod may use extra CPU. Within this time, its sample counts only if the pod was ready for the whole
   * window.
   */
  readonly cpuInitializationMs: number;
  /** A pod that became unready within this time of its start has never been ready. */
  readonly initialReadinessDelayMs: number;
}

export interface PodGroups {
  /** The number of pods whose metrics are used. */
  readonly ready: number;
  /** Pending, or still starting. */
  readonly unready: readonly string[];
  /** Running, but without a metric. */
  readonly missing: readonly string[];
  /** Being deleted, or failed. */
  readonly ignored: readonly string[];
}

const nameOf = (pod: Stored<Pod>): string => pod.metadata.name;

function isStarting(
  pod: Stored<Pod>,
  atMs: number,
  windowMs: number,
  readiness: ReadinessSettings,
  nowMs: number,
): boolean {
  const ready = pod.status?.conditions?.find(({ type }) => type === 'Ready');
  const startedMs = parseApiTime(pod.status?.startTime);
  if (ready === undefined || startedMs === undefined) {
    return true;
  }
  const isUnready = ready.status === 'False';
  const changedMs = parseApiTime(ready.lastTransitionTime) ?? 0;
  if (startedMs + readiness.cpuInitializationMs > nowMs) {
    return isUnready || atMs < changedMs + windowMs;
  }
  return isUnready && startedMs + readiness.initialReadinessDelayMs > changedMs;
}

/** @param resource undefined for custom metrics; readiness matters only for `cpu` */
export function groupPods(
  pods: readonly Stored<Pod>[],
  metrics: PodMetrics,
  resource: string | undefined,
  readiness: ReadinessSettings,
  nowMs: number,
): PodGroups {
  const unready: string[] = [];
  const missing: string[] = [];
  const ignored: string[] = [];
  let ready = 0;
  for (const pod of pods) {
    const name = nameOf(pod);
    const metric = metrics.get(name);
    if (pod.metadata.deletionTimestamp !== undefined || pod.status?.phase === 'Failed') {
      ignored.push(name);
    } else if (pod.status?.phase === 'Pending') {
      unready.push(name);
    } else if (metric === undefined) {
      missing.push(name);
    } else if (resource === 'cpu' && isStarting(pod, metric.atMs, metric.windowMs, readiness, nowMs)) {
      unready.push(name);
    } else {
      ready++;
    }
  }
  return { ready, unready, missing, ignored };
}

/**
 * Each pod's request of the resource in milli-units, by pod name.
 * @param container the container to count; '' for all
 * @throws MetricFailure if a container has no request, because utilization is then undefined
 */
export function podRequests(
  pods: readonly Stored<Pod>[],
  container: string,
  resource: string,
): ReadonlyMap<string, number> {
  return new Map(pods.map((pod) => [nameOf(pod), requestOf(pod, container, resource)]));
}

function requestOf(pod: Stored<Pod>, container: string, resource: string): number {
  const podLevel = ownValue(pod.spec?.resources?.requests, resource);
  if (container === '' && podLevel !== undefined) {
    return milliValue(podLevel);
  }
  const init = new Set(pod.spec?.initContainers ?? []);
  const counted = allContainers(pod.spec).filter(
    (entry) => (!init.has(entry) || isSidecar(entry)) && (container === '' || entry.name === container),
  );
  if (container !== '' && counted.length === 0) {
    throw new MetricFailure(`container ${container} not found in Pod ${nameOf(pod)}`);
  }
  return counted.reduce((sum, { name, resources }) => {
    const request = ownValue(resources?.requests, resource);
    if (request === undefined) {
      throw new MetricFailure(`missing request for ${resource} in container ${name} of Pod ${nameOf(pod)}`);
    }
    return sum + milliValue(request);
  }, 0);
}
