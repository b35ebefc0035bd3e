// Status conditions.
// Upstream: k8s.io/apimachinery/pkg/api/meta/conditions.go.

export interface AnyCondition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
}

export function getCondition<C extends AnyCondition>(
  conditions: readonly C[] | undefined,
  type: string,
): C | undefined {
  return conditions?.find((condition) => condition.type === type);
}

export function isConditionTrue(conditions: readonly AnyCondition[] | undefined, type: string): boolean {
  return getCondition(conditions, type)?.status === 'True';
}

/**
 * Returns the list with the condition added, or replaced at its position. `lastTransitionTime` is kept unless the
 * status changes. If only timestamps would change, the input list itself is returned.
 */
export function setCondition<C extends AnyCondition>(conditions: readonly C[] | undefined, next: C): readonly C[] {
  const list = conditions ?? [];
  const index = list.findIndex((condition) => condition.type === next.type);
  const previous = list[index];
  if (previous === undefined) {
    return [...list, next];
  }
  const sameStatus = previous.status === next.status;
  if (sameStatus && equalIgnoringTimestamps(previous, next)) {
    return list;
  }
  const updated =
    sameStatus && previous.lastTransitionTime !== undefined
      ? { ...next, lastTransitionTime: previous.lastTransitionTime }
      : next;
  return list.with(index, updated);
}

export function removeCondition<C extends AnyCondition>(
  conditions: readonly C[] | undefined,
  type: string,
): readonly C[] {
  return (conditions ?? []).filter((condition) => condition.type !== type);
}

/** A change in these timestamps alone does not count as a change. */
const timestampFields = new Set(['lastTransitionTime', 'lastUpdateTime', 'lastProbeTime', 'lastHeartbeatTime']);

function equalIgnoringTimestamps(a: object, b: object): boolean {
  const left = Object.entries(a).filter(([key]) => !timestampFields.has(key));
  const right = new Map(Object.entries(b).filter(([key]) => !timestampFields.has(key)));
  return left.length === right.size && left.every(([key, value]) => right.get(key) === value);
}
