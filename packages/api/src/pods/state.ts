// Predicates on pods that several components share.
import type { Container, Pod, PodSpec } from '../generated/types.ts';
import { getCondition, isConditionTrue } from '../meta/conditions.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

/** Succeeded and Failed pods never run again. */
export function isPodTerminal(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

export function isPodReady(pod: Pod): boolean {
  return isConditionTrue(pod.status?.conditions, 'Ready');
}

/** Neither terminal nor being deleted. Controllers count only active pods as replicas. */
export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata?.deletionTimestamp === undefined;
}

/** Whether the pod has been ready for at least `minReadySeconds`. */
export function isPodAvailable(pod: Pod, minReadySeconds: number, nowMs: number): boolean {
  if (!isPodReady(pod)) {
    return false;
  }
  const since = getCondition(pod.status?.conditions, 'Ready')?.lastTransitionTime;
  return minReadySeconds === 0 || (since !== undefined && Date.parse(since) + minReadySeconds * 1000 <= nowMs);
}

/** Init containers, sidecars included, followed by the regular containers. */
export function allContainers(spec: PodSpec | undefined): readonly Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
}

export function isSidecar(container: Container): boolean {
  return container.restartPolicy === 'Always';
}

/** Only CPU and memory count. The pod must be defaulted, so that missing requests equal the limits. */
export function podQosClass(pod: Pod): QosClass {
  if (pod.status?.qosClass !== undefined) {
    return pod.status.qosClass as QosClass;
  }
  const podResources = pod.spec?.resources;
  const holders = podResources === undefined ? allContainers(pod.spec) : [{ resources: podResources }];
  let hasResources = false;
  let guaranteed = true;
  for (const { resources } of holders) {
    for (const name of ['cpu', 'memory']) {
      const request = positive(resources?.requests?.[name]);
      const limit = positive(resources?.limits?.[name]);
      if (request !== undefined || limit !== undefined) {
        hasResources = true;
      }
      if (limit === undefined || (request !== undefined && request !== limit)) {
        guaranteed = false;
      }
    }
  }
  if (!hasResources) {
    return 'BestEffort';
  }
  return guaranteed ? 'Guaranteed' : 'Burstable';
}

/**
 * Undefined for zero. Stored quantities are canonical, so equal amounts in the same format compare equal as strings.
 */
function positive(quantity: string | undefined): string | undefined {
  return quantity === undefined || quantity === '0' ? undefined : quantity;
}
