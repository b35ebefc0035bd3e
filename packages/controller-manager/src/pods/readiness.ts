import { getCondition, isPodReady, isPodTerminal, type Pod } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';

/** When the pod's Ready condition last changed, in wall milliseconds; undefined when it never had one. */
export function readySinceMs(pod: Pod): number | undefined {
  return parseApiTime(getCondition(pod.status?.conditions, 'Ready')?.lastTransitionTime);
}

/** Milliseconds until the next ready pod has passed minReadySeconds and becomes available. */
export function nextAvailabilityMs(pods: readonly Pod[], minReadySeconds: number, nowMs: number): number | undefined {
  if (minReadySeconds === 0) {
    return undefined;
  }
  let next: number | undefined;
  for (const pod of pods) {
    const since = isPodReady(pod) ? readySinceMs(pod) : undefined;
    if (since === undefined) {
      continue;
    }
    const left = since + minReadySeconds * 1000 - nowMs;
    if (left > 0 && (next === undefined || left < next)) {
      next = left;
    }
  }
  return next;
}

/** Being deleted, but its containers may still run. */
export function isPodTerminating(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata?.deletionTimestamp !== undefined;
}
