import type { Pod } from '@wherry/api';
import type { Quantities, VerticalPodAutoscaler } from '../api/types.ts';
import { proportionalLimits, type Ranges, requestBounds } from './limits.ts';
import { withinPodRange } from './pod-range.ts';
import { type Bounded, bound, policyOf } from './policy.ts';

type Container = NonNullable<Pod['spec']>['containers'][number];

/** What one container of a pod shall have. */
export interface Fitted {
  readonly target: Quantities;
  readonly lowerBound: Quantities;
  readonly upperBound: Quantities;
  /** That go with the target; empty where they are not the autoscaler's business. */
  readonly limits: Quantities;
  /** Why the target is not the autoscaler's, in upstream's words. */
  readonly notes: readonly string[];
}

/**
 * What the containers of a pod shall have, by name: the recommendation, within the policies, the namespace's LimitRanges and, if
 * they shall stay, the containers' limits. Containers without a recommendation are left out.
 */
export function fit(autoscaler: VerticalPodAutoscaler, pod: Pod, ranges: Ranges): ReadonlyMap<string, Fitted> {
  const recommended = autoscaler.status?.recommendation?.containerRecommendations ?? [];
  const containers = (pod.spec?.containers ?? []).map((container) => {
    const own = recommended.find(({ containerName }) => containerName === container.name);
    const isLimitKept = policyOf(autoscaler, container.name)?.controlledValues === 'RequestsOnly';
    return { container, own, isLimitKept, resources: container.resources ?? {} };
  });
  const amountsOf = (which: 'target' | 'lowerBound' | 'upperBound') => {
    const each = containers.map(({ container, own }) => own && within(autoscaler, container, own[which] ?? {}, ranges));
    const parts = containers.map((one, index) => ({ ...one, wanted: each[index]?.amounts }));
    const amounts = withinPodRange(parts, ranges);
    return each.map((one, index) => ({ amounts: amounts[index] ?? {}, notes: one?.notes ?? [] }));
  };
  const [targets, lower, upper] = [amountsOf('target'), amountsOf('lowerBound'), amountsOf('upperBound')];
  const fitted = new Map<string, Fitted>();
  for (const [index, { container, own, isLimitKept, resources }] of containers.entries()) {
    if (own === undefined) continue;
    const { amounts: target = {}, notes = [] } = targets[index] ?? {};
    fitted.set(container.name, {
      target,
      lowerBound: lower[index]?.amounts ?? {},
      upperBound: upper[index]?.amounts ?? {},
      limits: isLimitKept ? {} : proportionalLimits(resources, target, ranges.container),
      notes,
    });
  }
  return fitted;
}

function within(
  autoscaler: VerticalPodAutoscaler,
  { name, resources = {} }: Container,
  amounts: Quantities,
  ranges: Ranges,
) {
  const policy = policyOf(autoscaler, name);
  const { least, most } = requestBounds(resources, ranges.container);
  const inRange = bound(amounts, least, most);
  const inPolicy = bound(inRange.amounts, policy?.minAllowed, policy?.maxAllowed);
  const inLimit = bound(inPolicy.amounts, {}, policy?.controlledValues === 'RequestsOnly' ? resources.limits : {});
  return { amounts: inLimit.amounts, notes: notesOf(inRange, inPolicy, inLimit) };
}

function notesOf(inRange: Bounded, inPolicy: Bounded, inLimit: Bounded): readonly string[] {
  return [
    ...inRange.raised.map((resource) => `${resource} capped to fit Min in container LimitRange`),
    ...inRange.lowered.map((resource) => `${resource} capped to fit Max in container LimitRange`),
    ...inPolicy.raised.map((resource) => `${resource} capped to minAllowed`),
    ...inPolicy.lowered.map((resource) => `${resource} capped to maxAllowed`),
    ...inLimit.lowered.map((resource) => `${resource} capped to container limit`),
  ];
}
