import { type Condition, getCondition, setCondition } from '@wherry/api';

/** A condition without the fields that are set when it is written. */
export type DesiredCondition = Omit<Condition, 'lastTransitionTime' | 'observedGeneration'>;

export function yes(type: string, reason = type, message = ''): DesiredCondition {
  return { type, status: 'True', reason, message };
}

export function no(type: string, reason: string, message: string): DesiredCondition {
  return { type, status: 'False', reason, message };
}

/**
 * Completes conditions, and keeps lastTransitionTime where the status is unchanged.
 * @param now RFC 3339
 */
export function withTransitionTimes(
  desired: readonly DesiredCondition[],
  present: readonly Condition[] | undefined,
  observedGeneration: number,
  now: string,
): readonly Condition[] {
  return desired.map((condition) => {
    const last = getCondition(present, condition.type);
    const lastTransitionTime = last?.status === condition.status ? last.lastTransitionTime : now;
    return { ...condition, observedGeneration, lastTransitionTime };
  });
}

/** Like `withTransitionTimes`, but keeps conditions of other types. */
export function mergeConditions(
  desired: readonly DesiredCondition[],
  present: readonly Condition[] | undefined,
  observedGeneration: number,
  now: string,
): readonly Condition[] {
  const next = desired.map((condition): Condition => ({ ...condition, observedGeneration, lastTransitionTime: now }));
  return next.reduce<readonly Condition[]>(setCondition, present ?? []);
}
