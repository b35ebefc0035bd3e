import type { Refused } from './cycle.ts';

/** Upstream's FitError message: each reason, with the number of nodes that it applies to. */
export function fitErrorMessage(
  { allNodes, refusals, defaultRefusal, preFilterMessage }: Refused,
  preemption?: string,
): string {
  if (allNodes === 0) {
    return 'no nodes available to schedule pods';
  }
  const counts = new Map<string, number>();
  const count = (reasons: readonly string[], nodes: number): void => {
    for (const reason of reasons) {
      counts.set(reason, (counts.get(reason) ?? 0) + nodes);
    }
  };
  for (const { reasons } of refusals.values()) {
    count(reasons, 1);
  }
  if (defaultRefusal !== undefined && allNodes > refusals.size) {
    count(defaultRefusal.reasons, allNodes - refusals.size);
  }
  const message = `0/${allNodes} nodes are available: ${preFilterMessage ?? histogram(counts)}.`;
  return preemption === undefined ? message : `${message} ${preemption}`;
}

/** `1 node(s) were unschedulable, 2 Insufficient cpu`: sorted as strings, counts included. */
export function histogram(counts: ReadonlyMap<string, number>): string {
  return [...counts]
    .map(([reason, nodes]) => `${nodes} ${reason}`)
    .sort()
    .join(', ');
}
