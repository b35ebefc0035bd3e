import type { PodDisruptionBudget, PriorityClass } from '@wherry/api';
import { type Describer, describeName, pairsText, selectorOrNone } from './describer.ts';

export const describeDisruptionBudget: Describer<PodDisruptionBudget> = (budget, outline) => {
  const { spec, status } = budget;
  describeName(outline, budget)
    .field('Min available', spec?.minAvailable)
    .field('Max unavailable', spec?.maxUnavailable)
    .field('Selector', spec?.selector === undefined ? '<unset>' : selectorOrNone(spec.selector))
    .row('Status:')
    .inner('    ')
    .field('Allowed disruptions', status?.disruptionsAllowed ?? 0)
    .field('Current', status?.currentHealthy ?? 0)
    .field('Desired', status?.desiredHealthy ?? 0)
    .field('Total', status?.expectedPods ?? 0);
};

export const describePriorityClass: Describer<PriorityClass> = (priorityClass, outline) => {
  const { metadata, value, globalDefault = false, preemptionPolicy, description = '' } = priorityClass;
  outline
    .field('Name', metadata?.name)
    .field('Value', value)
    .field('GlobalDefault', globalDefault)
    .field('PreemptionPolicy', preemptionPolicy)
    .field('Description', description)
    .field('Annotations', pairsText(metadata?.annotations));
};
