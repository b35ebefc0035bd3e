import { getCondition, isPodReady, type Pod, type PodDisruptionBudget } from '@wherry/api';
import { GUARDED } from '../load/workloads.ts';
import type { Check, CheckContext } from './invariants.ts';
import { MEMORY_MS } from './recent.ts';

/**
 * Evictions leave as many healthy pods as the PodDisruptionBudget requires, unless another cause has just removed some.
 */
export function checkBudgets({ stored, steadyMs }: CheckContext): Check {
  let disturbedMs = Number.NEGATIVE_INFINITY;
  return ({ kind, now, before }) => {
    if (kind !== 'Pod' || before === undefined || before.metadata?.labels?.['app'] !== GUARDED) {
      return;
    }
    const isEnding = (pod: Pod | undefined) => pod?.metadata?.deletionTimestamp !== undefined;
    const is = now as Pod | undefined;
    const was = before as Pod;
    if (isEnding(was) || !isPodReady(was) || (is !== undefined && isPodReady(is) && !isEnding(is))) {
      return;
    }
    const why = getCondition(is?.status?.conditions, 'DisruptionTarget')?.reason;
    if (why !== 'EvictionByEvictionAPI') {
      disturbedMs = steadyMs();
    }
    if (steadyMs() < disturbedMs + MEMORY_MS) {
      return;
    }
    const budget = stored.get<PodDisruptionBudget>('PodDisruptionBudget', `default/${GUARDED}`);
    const pods = stored.list<Pod>('Pod').filter(({ metadata }) => metadata?.labels?.['app'] === GUARDED);
    const healthy = pods.filter((pod) => !isEnding(pod) && isPodReady(pod)).length;
    const wanted = Number(budget?.spec?.minAvailable);
    if (healthy < wanted) {
      throw new Error(`An eviction left ${healthy} of ${GUARDED}, its budget wants ${wanted}`);
    }
  };
}
