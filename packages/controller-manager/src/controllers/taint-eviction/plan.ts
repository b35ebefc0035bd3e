import { type Node, type Pod, type Taint, type Toleration, tolerates } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';

export type EvictionPlan =
  | { readonly kind: 'stay' }
  | { readonly kind: 'evict'; readonly why: string }
  | { readonly kind: 'later'; readonly afterMs: number };

const STAY: EvictionPlan = { kind: 'stay' };

/**
 * Whether NoExecute taints evict a pod from its node. tolerationSeconds counts from the taint's timeAdded, or from the
 * pod's start if that is later, so a controller restart does not reset it. For a taint without timeAdded it counts from
 * `firstSeenMs`.
 */
export function planEviction(pod: Pod, node: Node | undefined, nowMs: number, firstSeenMs = nowMs): EvictionPlan {
  const taints = noExecuteTaints(node);
  if (taints.length === 0 || pod.metadata?.deletionTimestamp !== undefined) return STAY;
  let evictAtMs = Number.POSITIVE_INFINITY;
  for (const taint of taints) {
    const matching = (pod.spec?.tolerations ?? []).filter((toleration) => tolerates(toleration, taint));
    if (matching.length === 0) return { kind: 'evict', why: `taint ${taint.key} is not tolerated` };
    evictAtMs = Math.min(evictAtMs, sinceMs(pod, taint, firstSeenMs) + toleratedMs(matching));
  }
  if (evictAtMs === Number.POSITIVE_INFINITY) return STAY;
  if (evictAtMs <= nowMs) return { kind: 'evict', why: `the toleration of taint ${taints[0]?.key} has expired` };
  return { kind: 'later', afterMs: evictAtMs - nowMs };
}

export function noExecuteTaints(node: Node | undefined): readonly Taint[] {
  return (node?.spec?.taints ?? []).filter((taint) => taint.effect === 'NoExecute');
}

/** The shortest tolerationSeconds applies; if none is set, the taint is tolerated forever. */
function toleratedMs(tolerations: readonly Toleration[]): number {
  const seconds = tolerations.map((toleration) => toleration.tolerationSeconds).filter((time) => time !== undefined);
  return seconds.length === 0 ? Number.POSITIVE_INFINITY : Math.max(0, Math.min(...seconds.map(Number))) * 1000;
}

function sinceMs(pod: Pod, taint: Taint, firstSeenMs: number): number {
  const tainted = parseApiTime(taint.timeAdded);
  if (tainted === undefined) return firstSeenMs;
  const arrived = parseApiTime(pod.status?.startTime) ?? parseApiTime(pod.metadata?.creationTimestamp) ?? 0;
  return Math.max(tainted, arrived);
}
