// Which pods an autoscaler may judge by their figures, and which have to be guessed.
import { allContainers, isSidecar, milliValue, type Pod } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { timeMs } from '../../pods/readiness.ts';
import { MetricFailure, type PodMetrics } from './readings.ts';

/** Upstream's flags about pods that have only begun. */
export interface Patience {
  /** A pod this young may burn CPU to start: its figures count only once it has been ready for a while. */
  readonly cpuInitializationMs: number;
  /** A pod that became unready within this time of its start has never been ready. */
  readonly initialReadinessDelayMs: number;
}

export interface PodGroups {
  /** How many count as they are. */
  readonly ready: number;
  /** Have not begun, or not settled. */
  readonly unready: readonly string[];
  /** Run, and nothing is known of them. */
  readonly missing: readonly string[];
  /** Going, or failed: they count for nothing. */
  readonly ignored: readonly string[];
}

const nameOf = (pod: Pod): string => pod.metadata?.name ?? '';

function isUnsettled(pod: Pod, atMs: number, windowMs: number, patience: Patience, nowMs: number): boolean {
  const ready = pod.status?.conditions?.find(({ type }) => type === 'Ready');
  const startedMs = timeMs(pod.status?.startTime);
  if (ready === undefined || startedMs === undefined) return true;
  const isUnready = ready.status === 'False';
  const changedMs = timeMs(ready.lastTransitionTime) ?? 0;
  if (startedMs + patience.cpuInitializationMs > nowMs) return isUnready || atMs < changedMs + windowMs;
  return isUnready && startedMs + patience.initialReadinessDelayMs > changedMs;
}

/** @param resource readiness matters for `cpu` alone; undefined for metrics that are no resource */
export function groupPods(
  pods: readonly Pod[],
  metrics: PodMetrics,
  resource: string | undefined,
  patience: Patience,
  nowMs: number,
): PodGroups {
  const unready: string[] = [];
  const missing: string[] = [];
  const ignored: string[] = [];
  let ready = 0;
  for (const pod of pods) {
    const name = nameOf(pod);
    const metric = metrics.get(name);
    if (pod.metadata?.deletionTimestamp !== undefined || pod.status?.phase === 'Failed') ignored.push(name);
    else if (pod.status?.phase === 'Pending') unready.push(name);
    else if (metric === undefined) missing.push(name);
    else if (resource === 'cpu' && isUnsettled(pod, metric.atMs, metric.windowMs, patience, nowMs)) unready.push(name);
    else ready++;
  }
  return { ready, unready, missing, ignored };
}

/**
 * Thousandths of the resource that each pod asked for, by name.
 * @param container only this one's; empty for all
 * @throws MetricFailure when one of them asked for nothing: there is no percentage of that
 */
export function podRequests(pods: readonly Pod[], container: string, resource: string): ReadonlyMap<string, number> {
  return new Map(pods.map((pod) => [nameOf(pod), requestOf(pod, container, resource)]));
}

function requestOf(pod: Pod, container: string, resource: string): number {
  const ofPod = ownValue(pod.spec?.resources?.requests, resource);
  if (container === '' && ofPod !== undefined) return milliValue(ofPod);
  const init = new Set(pod.spec?.initContainers ?? []);
  const counted = allContainers(pod.spec).filter(
    (one) => (!init.has(one) || isSidecar(one)) && (container === '' || one.name === container),
  );
  return counted.reduce((sum, { name, resources }) => {
    const request = ownValue(resources?.requests, resource);
    if (request === undefined) {
      throw new MetricFailure(`missing request for ${resource} in container ${name} of Pod ${nameOf(pod)}`);
    }
    return sum + milliValue(request);
  }, 0);
}
