// The API server decides on an eviction itself, so only the store's history tells of that decision.
import { getCondition, type Pod, type PodDisruptionBudget, resources } from '@wherry/api';
import { isCoveredBy, isServing } from '../history/objects.ts';
import { kindOf, type StoreHistory, type Write } from '../history/store-history.ts';

const BUDGET = kindOf(resources.poddisruptionbudgets);

const isEvicted = (pod: Pod | undefined): boolean =>
  getCondition(pod?.status?.conditions, 'DisruptionTarget')?.reason === 'EvictionByEvictionAPI';

/** Finds the ready pods that were evicted without using up a disruption that their budget allowed. */
export function evictionProblems(history: StoreHistory): readonly string[] {
  return history.between<Pod>('Pod', history.firstRevision).flatMap(({ key, revision, before: pod, after }) => {
    if (pod === undefined || !isServing(pod) || isEvicted(pod) || !isEvicted(after)) {
      return [];
    }
    const { name = '', uid } = pod.metadata ?? {};
    const life = history.writesOf<Pod>('Pod', key).filter((write) => write.after?.metadata?.uid === uid);
    const covers = (budget: PodDisruptionBudget | undefined) =>
      life.every((write) => isCoveredBy(budget, write.after ?? {}));
    const pays = ({ before, after }: Write<PodDisruptionBudget>) => {
      const allowed = before?.status?.disruptionsAllowed ?? 0;
      const { disruptionsAllowed = 0, disruptedPods = {} } = after?.status ?? {};
      return allowed > 0 && disruptionsAllowed < allowed && Object.hasOwn(disruptedPods, name);
    };

    // The API server finds budgets in its cache, which may lack one that came after the pod got ready.
    const readyAt = life.find((write) => isServing(write.after ?? {}))?.revision ?? revision;
    const later = history.between<PodDisruptionBudget>(BUDGET, readyAt, revision);
    const ignored = history.keys(BUDGET).filter((budgetKey) => {
      const writes = later.filter((write) => write.key === budgetKey);
      const versions = [history.writeAt<PodDisruptionBudget>(BUDGET, budgetKey, readyAt), ...writes];
      return versions.every((write) => covers(write?.after)) && !writes.some(pays);
    });
    return ignored.map(
      (budget) => `Pod ${key} was evicted at revision ${revision}, although the budget ${budget} had not allowed that`,
    );
  });
}
