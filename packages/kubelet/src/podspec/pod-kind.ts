// Where a pod comes from, and whether the node can do without it.
import type { Pod } from '@wherry/api';

/** Upstream's annotations of pods that do not come from the API, and of their images in it. */
export const configSourceAnnotation = 'kubernetes.io/config.source';
export const configMirrorAnnotation = 'kubernetes.io/config.mirror';

export const configHashAnnotation = 'kubernetes.io/config.hash';
export const configSeenAnnotation = 'kubernetes.io/config.seen';

/** Priority from which on pods belong to the system (PriorityClasses `system-…`). */
const systemPriorityMin = 2_000_000_000;

/**
 * A static pod: from a file of this node. Anybody can give a pod of the API the same annotation, and have others evicted for
 * it, but not take away the time at which the API server made it.
 */
export function isStaticPod({ metadata }: Pod): boolean {
  const source = metadata?.annotations?.[configSourceAnnotation];
  return source !== undefined && source !== 'api' && !metadata?.creationTimestamp;
}

/** What the API shows of a static pod. */
export function isMirrorPod(pod: Pod): boolean {
  return pod.metadata?.annotations?.[configMirrorAnnotation] !== undefined;
}

/** A pod that stays under pressure. */
export function isCriticalPod(pod: Pod): boolean {
  return isStaticPod(pod) || (pod.spec?.priority ?? 0) >= systemPriorityMin;
}
