import { type Node, type Pod, type Taint, tolerates } from '@wherry/api';

export type EvictionPlan =
  | { readonly kind: 'stay' }
  | { readonly kind: 'evict'; readonly why: string }
  | { readonly kind: 'later'; readonly atMs: number };

const STAY: EvictionPlan = { kind: 'stay' };

/**
 * Whether NoExecute taints evict a pod from its node. For each taint only the first matching toleration counts, and of
 * those the shortest. As upstream, the time runs from when this process first sees the pod on the tainted node, not
 * from the taint's timeAdded, and a later change of tolerationSeconds does not move it.
 *
 * @param scheduledMs the `atMs` of an earlier plan for this pod
 */
export function planEviction(pod: Pod, node: Node, nowMs: number, scheduledMs: number | undefined): EvictionPlan {
  if (pod.metadata?.deletionTimestamp !== undefined) {
    return STAY;
  }
  let shortest: { readonly key: string; readonly seconds: number } | undefined;
  for (const taint of noExecuteTaints(node)) {
    const toleration = pod.spec?.tolerations?.find((candidate) => tolerates(candidate, taint));
    if (toleration === undefined) {
      return { kind: 'evict', why: `taint ${taint.key} is not tolerated` };
    }
    const seconds = Number(toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY);
    if (seconds < (shortest?.seconds ?? Number.POSITIVE_INFINITY)) {
      shortest = { key: taint.key, seconds };
    }
  }
  if (shortest === undefined) {
    return STAY;
  }
  const atMs = scheduledMs ?? nowMs + shortest.seconds * 1000;
  if (atMs > nowMs) {
    return { kind: 'later', atMs };
  }
  return { kind: 'evict', why: `the toleration of taint ${shortest.key} has expired` };
}

export function noExecuteTaints(node: Node | undefined): readonly Taint[] {
  return (node?.spec?.taints ?? []).filter((taint) => taint.effect === 'NoExecute');
}
