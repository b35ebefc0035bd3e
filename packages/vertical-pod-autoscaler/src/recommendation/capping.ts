// Upstream: vertical-pod-autoscaler/pkg/utils/vpa/capping.go.
import type { Pod } from '@wherry/api';
import type { Quantities, VerticalPodAutoscaler } from '../api/types.ts';
import { proportionalLimits, type Ranges, requestBounds } from './limits.ts';
import { withinPodRange } from './pod-range.ts';
import { type Bounded, bound, policyOf } from './policy.ts';

type Container = NonNullable<Pod['spec']>['containers'][number];

/** The recommendation for one container of a pod, after capping. */
export interface CappedRecommendation {
  readonly target: Quantities;
  readonly lowerBound: Quantities;
  readonly upperBound: Quantities;
  /** The limits proportional to the target; empty under RequestsOnly. */
  readonly limits: Quantities;
  /** Upstream's descriptions of how the target was capped. */
  readonly notes: readonly string[];
}

/**
 * The recommendations for a pod's containers by name, capped by the resource policy, the namespace's LimitRanges and,
 * under RequestsOnly, the containers' limits. Containers without a recommendation are omitted.
 */
export function capRecommendations(
  autoscaler: VerticalPodAutoscaler,
  pod: Pod,
  ranges: Ranges,
): ReadonlyMap<string, CappedRecommendation> {
  const recommended = autoscaler.status?.recommendation?.containerRecommendations ?? [];
  const containers = (pod.spec?.containers ?? []).map((container) => {
    const recommendation = recommended.find(({ containerName }) => containerName === container.name);
    const isLimitKept = policyOf(autoscaler, container.name)?.controlledValues === 'RequestsOnly';
    return { container, recommendation, isLimitKept, resources: container.resources ?? {} };
  });
  const amountsOf = (field: 'target' | 'lowerBound' | 'upperBound') => {
    const each = containers.map(
      ({ container, recommendation }) =>
        recommendation && capContainer(autoscaler, container, recommendation[field] ?? {}, ranges),
    );
    const parts = containers.map((entry, index) => ({ ...entry, wanted: each[index]?.amounts }));
    const amounts = withinPodRange(parts, ranges);
    return each.map((entry, index) => ({ amounts: amounts[index] ?? {}, notes: entry?.notes ?? [] }));
  };
  const targets = amountsOf('target');
  const lower = amountsOf('lowerBound');
  const upper = amountsOf('upperBound');
  const capped = new Map<string, CappedRecommendation>();
  for (const [index, { container, recommendation, isLimitKept, resources }] of containers.entries()) {
    if (recommendation === undefined) {
      continue;
    }
    const { amounts: target = {}, notes = [] } = targets[index] ?? {};
    capped.set(container.name, {
      target,
      lowerBound: lower[index]?.amounts ?? {},
      upperBound: upper[index]?.amounts ?? {},
      limits: isLimitKept ? {} : proportionalLimits(resources, target, ranges.container),
      notes,
    });
  }
  return capped;
}

function capContainer(
  autoscaler: VerticalPodAutoscaler,
  { name, resources = {} }: Container,
  amounts: Quantities,
  ranges: Ranges,
) {
  const policy = policyOf(autoscaler, name);
  const { minimums, maximums } = requestBounds(resources, ranges.container);
  const inRange = bound(amounts, minimums, maximums);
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
