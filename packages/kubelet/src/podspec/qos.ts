// A pod's QoS class, and the OOM score adjustment that follows from it.
// Upstream: pkg/kubelet/qos/policy.go.
import {
  allContainers,
  type Container,
  isSidecar,
  type Pod,
  podRequests,
  type QosClass,
  quantityToNumber,
} from '@wherry/api';

const counted: readonly string[] = ['cpu', 'memory'];

function positive(list: Readonly<Record<string, string>> | undefined, name: string): string | undefined {
  const value = list?.[name];
  return value !== undefined && quantityToNumber(value) > 0 ? value : undefined;
}

/** The class of a pod: by its pod-level resources if it has any, else by all of its containers. */
export function qosClass(pod: Pod): QosClass {
  const spec = pod.spec;
  const all = spec?.resources !== undefined ? [{ resources: spec.resources }] : allContainers(spec);
  let any = false;
  let guaranteed = true;
  for (const { resources } of all) {
    for (const name of counted) {
      const request = positive(resources?.requests, name);
      const limit = positive(resources?.limits, name);
      if (request !== undefined || limit !== undefined) {
        any = true;
      }
      // A request that is absent defaults to the limit.
      const equal = limit !== undefined && quantityToNumber(request ?? limit) === quantityToNumber(limit);
      if (!equal) {
        guaranteed = false;
      }
    }
  }
  if (!any) {
    return 'BestEffort';
  }
  return guaranteed ? 'Guaranteed' : 'Burstable';
}

function memoryRequestBytes({ resources }: Container): number {
  return quantityToNumber(resources?.requests?.['memory'] ?? '0');
}

/** Each container's part of the memory that the pod as a whole requests beyond its containers. */
function spareBytes({ spec }: Pod): number {
  const whole = spec?.resources?.requests?.['memory'];
  if (spec === undefined || whole === undefined) {
    return 0;
  }
  const { containers, initContainers = [] } = spec;
  const requested = podRequests({ spec: { containers, initContainers } })['memory'] ?? 0;
  return (quantityToNumber(whole) - requested) / (containers.length + initContainers.length);
}

/** A container's `oom_score_adj`: the larger its memory request, the later it is killed. */
export function oomScoreAdjust(pod: Pod, container: Container, memoryCapacityBytes: number): number {
  if (pod.spec?.priorityClassName === 'system-node-critical') {
    return -997;
  }
  switch (qosClass(pod)) {
    case 'Guaranteed':
      return -997;
    case 'BestEffort':
      return 1000;
    case 'Burstable': {
      const ownBytes = memoryRequestBytes(container);
      // A sidecar must not be killed before the regular containers.
      const others = (pod.spec?.containers ?? []).map(memoryRequestBytes);
      const requestBytes = isSidecar(container) ? Math.max(ownBytes, Math.min(...others)) : ownBytes;
      const score = 1000 - Math.floor((1000 * (requestBytes + spareBytes(pod))) / memoryCapacityBytes);
      return Math.min(999, Math.max(3, score));
    }
  }
}
