// Computes replica counts from metrics. Upstream: pkg/controller/podautoscaler/replica_calculator.go.
import type { Pod, Stored } from '@wherry/api';
import { groupPods, type PodGroups, podRequests, type ReadinessSettings } from './pod-groups.ts';
import { MetricFailure, type PodMetric, type PodMetrics } from './readings.ts';

/** How far the usage ratio may deviate from 1 without scaling, for each direction. */
export interface Tolerances {
  readonly up: number;
  readonly down: number;
}

export interface ReplicaInput {
  readonly currentReplicas: number;
  /** The pods that the target selects. */
  readonly pods: readonly Stored<Pod>[];
  readonly tolerances: Tolerances;
  readonly readiness: ReadinessSettings;
  readonly nowMs: number;
}

export interface Proposal {
  readonly replicas: number;
  /** The usage in milli-units: the average for each pod, or the total for a Value target. */
  readonly usage: number;
  /** Percent of the requests. */
  readonly utilization?: number;
}

function isWithin({ up, down }: Tolerances, ratio: number): boolean {
  return 1 - down <= ratio && ratio <= 1 + up;
}

interface Ratio {
  /** 1 is on target. */
  readonly ratio: number;
  readonly usage: number;
  readonly utilization?: number;
}

type Measure = (metrics: PodMetrics) => Ratio;

function utilizationRatio(requests: ReadonlyMap<string, number>, target: number): Measure {
  return (metrics) => {
    const known = [...metrics].filter(([name]) => requests.has(name));
    const used = known.reduce((sum, [, { value }]) => sum + value, 0);
    const requested = known.reduce((sum, [name]) => sum + (requests.get(name) ?? 0), 0);
    if (requested === 0) {
      throw new MetricFailure('no metrics returned matched known pods');
    }
    const utilization = Math.trunc((used * 100) / requested);
    return { ratio: utilization / target, utilization, usage: Math.trunc(used / known.length) };
  };
}

function usageRatio(target: number): Measure {
  return (metrics) => {
    const used = [...metrics.values()].reduce((sum, { value }) => sum + value, 0);
    const usage = Math.trunc(used / metrics.size);
    return { ratio: usage / target, usage };
  };
}

function assumed(value: number): PodMetric {
  return { value, atMs: 0, windowMs: 0 };
}

/**
 * The metrics of ready pods.
 * @throws MetricFailure if there are none
 */
function usableMetrics(metrics: PodMetrics, { unready, ignored }: PodGroups): Map<string, PodMetric> {
  const usable = new Map(metrics);
  for (const name of [...unready, ...ignored]) {
    usable.delete(name);
  }
  if (usable.size === 0) {
    throw new MetricFailure('did not receive metrics for targeted pods (pods might be unready)');
  }
  return usable;
}

/**
 * Proposes replicas from per-pod metrics. Missing and unready pods are assumed to have the usage that most dampens the
 * change; if that reverses its direction, the replicas stay.
 * @param usable from `usableMetrics`; modified
 * @param fullUse the usage assumed for a missing pod on scale-down
 */
function replicasByPods(
  { currentReplicas, tolerances }: ReplicaInput,
  { ready, unready, missing }: PodGroups,
  usable: Map<string, PodMetric>,
  measure: Measure,
  fullUse: (pod: string) => number,
): Proposal {
  const { ratio, ...measured } = measure(usable);
  const unchanged: Proposal = { replicas: currentReplicas, ...measured };
  const countsUnready = unready.length > 0 && ratio > 1;
  if (!countsUnready && missing.length === 0) {
    return isWithin(tolerances, ratio) ? unchanged : { ...measured, replicas: Math.ceil(ratio * ready) };
  }
  for (const name of missing) {
    if (ratio < 1) {
      usable.set(name, assumed(fullUse(name)));
    } else if (ratio > 1) {
      usable.set(name, assumed(0));
    }
  }
  if (countsUnready) {
    for (const name of unready) {
      usable.set(name, assumed(0));
    }
  }
  const { ratio: newRatio } = measure(usable);
  const reverses = (ratio < 1 && newRatio > 1) || (ratio > 1 && newRatio < 1);
  if (reverses || isWithin(tolerances, newRatio)) {
    return unchanged;
  }
  const replicas = Math.ceil(newRatio * usable.size);
  const contradicts = (newRatio < 1 && replicas > currentReplicas) || (newRatio > 1 && replicas < currentReplicas);
  return contradicts ? unchanged : { ...measured, replicas };
}

function requirePods({ pods }: ReplicaInput): void {
  if (pods.length === 0) {
    throw new MetricFailure('no pods returned by selector while calculating replica count');
  }
}

/**
 * Proposes a replica count for a Utilization target, which is usage as a percentage of requests.
 * @param container the container to count; '' for all
 */
export function byUtilization(
  state: ReplicaInput,
  metrics: PodMetrics,
  resource: string,
  container: string,
  target: number,
): Proposal {
  const { pods, readiness, nowMs } = state;
  requirePods(state);
  const groups = groupPods(pods, metrics, resource, readiness, nowMs);
  const usable = usableMetrics(metrics, groups);
  const requests = podRequests(pods, container, resource);
  const full = (name: string) => Math.trunc(((requests.get(name) ?? 0) * Math.max(100, target)) / 100);
  return replicasByPods(state, groups, usable, utilizationRatio(requests, target), full);
}

/**
 * Proposes a replica count for an AverageValue target of a per-pod metric.
 * @param resource undefined for custom metrics
 */
export function byUsage(
  state: ReplicaInput,
  metrics: PodMetrics,
  resource: string | undefined,
  target: number,
): Proposal {
  const { pods, readiness, nowMs } = state;
  requirePods(state);
  const groups = groupPods(pods, metrics, resource, readiness, nowMs);
  return replicasByPods(state, groups, usableMetrics(metrics, groups), usageRatio(target), () => target);
}

/** Proposes a replica count for a Value target of an Object or External metric. */
export function byValue(state: ReplicaInput, usage: number, target: number): Proposal {
  const { currentReplicas, tolerances, pods } = state;
  const ratio = usage / target;
  // When scaling from zero there are no ready pods to count.
  if (currentReplicas === 0) {
    return { replicas: Math.ceil(ratio), usage };
  }
  if (isWithin(tolerances, ratio)) {
    return { replicas: currentReplicas, usage };
  }
  requirePods(state);
  const ready = pods.filter(
    ({ status }) =>
      status?.phase === 'Running' &&
      status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true,
  );
  return { replicas: Math.ceil(ratio * ready.length), usage };
}

/**
 * Proposes a replica count for an AverageValue target of an Object or External metric.
 * @param statusReplicas the target's status.replicas
 */
export function byAverageValue(
  tolerances: Tolerances,
  statusReplicas: number,
  usage: number,
  target: number,
): Proposal {
  const ratio = usage / (target * statusReplicas);
  const replicas = isWithin(tolerances, ratio) ? statusReplicas : Math.ceil(usage / target);
  return { replicas, usage: statusReplicas === 0 ? 0 : Math.ceil(usage / statusReplicas) };
}
