// Static, mirror and critical pods.
// Upstream: pkg/kubelet/types/pod_update.go.
import type { Pod } from '@wherry/api';

/** Upstream's annotations on static pods and their mirror pods. */
export const CONFIG_SOURCE_ANNOTATION = 'kubernetes.io/config.source';
export const CONFIG_MIRROR_ANNOTATION = 'kubernetes.io/config.mirror';

export const CONFIG_HASH_ANNOTATION = 'kubernetes.io/config.hash';
export const CONFIG_SEEN_ANNOTATION = 'kubernetes.io/config.seen';

/** The lowest priority of the `system-…` PriorityClasses. */
const SYSTEM_PRIORITY_MIN = 2_000_000_000;

/**
 * Whether the pod comes from a manifest file on this node. Any user can set the annotation on an API pod and so preempt
 * other pods, but cannot remove its creationTimestamp, which is why both are checked.
 */
export function isStaticPod({ metadata }: Pod): boolean {
  const source = metadata?.annotations?.[CONFIG_SOURCE_ANNOTATION];
  return source !== undefined && source !== 'api' && !metadata?.creationTimestamp;
}

/** Whether the pod represents a static pod in the API. */
export function isMirrorPod(pod: Pod): boolean {
  return pod.metadata?.annotations?.[CONFIG_MIRROR_ANNOTATION] !== undefined;
}

/** A critical pod is never evicted, and may preempt others. */
export function isCriticalPod(pod: Pod): boolean {
  return isStaticPod(pod) || (pod.spec?.priority ?? 0) >= SYSTEM_PRIORITY_MIN;
}
