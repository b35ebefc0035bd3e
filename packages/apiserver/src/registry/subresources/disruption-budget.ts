// What a PodDisruptionBudget allows. Upstream: pkg/registry/core/pod/storage/eviction.go, checkAndDecrement.

import {
  forbidden,
  getCondition,
  type PodDisruptionBudget,
  type PodDisruptionBudgetStatus,
  StatusError,
  setCondition,
  tooManyRequests,
} from '@wherry/api';

/** Limit on evictions that the disruption controller has not yet observed, per budget. */
const DISRUPTED_PODS_MAX = 2_000;
/** The wait that a client is asked for while the controller has not seen the budget's newest spec. */
const UNPROCESSED_RETRY_SECONDS = 10;

export function mayEvictUnready(budget: PodDisruptionBudget): boolean {
  return (
    budget.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow' ||
    (budget.status !== undefined &&
      budget.status.currentHealthy >= budget.status.desiredHealthy &&
      budget.status.desiredHealthy > 0)
  );
}

export function violation(message: string, retryAfterSeconds = 0): StatusError {
  return tooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", retryAfterSeconds, [
    { reason: 'DisruptionBudget', message },
  ]);
}

/**
 * The budget with one allowed disruption fewer.
 * @throws StatusError TooManyRequests when none is left; Forbidden
 */
export function decremented(budget: PodDisruptionBudget, podName: string, now: string): PodDisruptionBudget {
  const name = budget.metadata?.name ?? '';
  const { status } = budget;
  if (status === undefined || (status.observedGeneration ?? 0) < (budget.metadata?.generation ?? 0)) {
    throw violation(`The disruption budget ${name} is still being processed by the server.`, UNPROCESSED_RETRY_SECONDS);
  }
  if (Object.keys(status.disruptedPods ?? {}).length > DISRUPTED_PODS_MAX) {
    const detail = 'DisruptedPods map too big - too many evictions not confirmed by PDB controller';
    const { status: refusal } = forbidden({ group: 'policy', resource: 'poddisruptionbudget' }, name, detail);
    const message = `The disruption budget ${name} does not allow evicting pods currently: too many pending evictions not confirmed by PDB controller`;
    throw new StatusError({
      ...refusal,
      details: { ...refusal.details, causes: [{ reason: 'DisruptionBudget', message }] },
    });
  }
  if (status.disruptionsAllowed <= 0) {
    throw violation(`The disruption budget ${name} ${whyNoneIsLeft(status)}`);
  }
  const next = {
    ...status,
    disruptionsAllowed: status.disruptionsAllowed - 1,
    disruptedPods: { ...status.disruptedPods, [podName]: now },
  };
  if (next.disruptionsAllowed > 0) {
    return { ...budget, status: next };
  }
  const conditions = setCondition(status.conditions, {
    type: 'DisruptionAllowed',
    status: 'False',
    observedGeneration: status.observedGeneration ?? 0,
    lastTransitionTime: now,
    reason: 'InsufficientPods',
    message: '',
  });
  return { ...budget, status: { ...next, conditions } };
}

function whyNoneIsLeft({ conditions, currentHealthy, desiredHealthy }: PodDisruptionBudgetStatus): string {
  const { status, reason, message } = getCondition(conditions, 'DisruptionAllowed') ?? {};
  const isExplained = status === 'False' && Boolean(message);
  const refusal = 'does not allow evicting pods currently';
  if (isExplained && reason === 'SyncFailed') {
    return `${refusal} because it failed sync: ${message}`;
  }
  if (currentHealthy <= desiredHealthy) {
    return `needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
  }
  return isExplained ? `${refusal} (${reason}): ${message}` : refusal;
}
