// Upstream: vertical-pod-autoscaler/pkg/utils/vpa/capping.go.
import type { Pod } from '@wherry/api';
import type { Quantities, VerticalPodAutoscaler } from '../api/types.ts';
import { proportionalLimits, type Ranges, requestBounds } from './limits.ts';
import { podRangeFactors, scaled } from './pod-range.ts';
import { type Bounded, bound, policyOf } from './policy.ts';

type Container = NonNullable<Pod['spec']>['containers'][number];
type Field = 'target' | 'lowerBound' | 'upperBound';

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
  const containers = pod.spec?.containers ?? [];
  const keepsLimits = (name: string): boolean => policyOf(autoscaler, name)?.controlledValues === 'RequestsOnly';

  /** Caps one field of a container's recommendation. It is undefined for a container without one. */
  const capAlone = (container: Container, field: Field) => {
    const recommendation = recommended.find(({ containerName }) => containerName === container.name);
    return recommendation && capContainer(autoscaler, container, recommendation[field] ?? {}, ranges);
  };
  const capInPod = (container: Container, field: Field): Quantities => {
    const amounts = capAlone(container, field)?.amounts ?? {};
    const parts = containers.map((each) => ({
      resources: each.resources ?? {},
      wanted: capAlone(each, field)?.amounts,
      isLimitKept: keepsLimits(each.name),
    }));
    return keepsLimits(container.name) ? amounts : scaled(amounts, podRangeFactors(parts, ranges));
  };

  const capped = new Map<string, CappedRecommendation>();
  for (const container of containers) {
    const { name, resources = {} } = container;
    const notes = capAlone(container, 'target')?.notes;
    if (notes === undefined) {
      continue;
    }
    const target = capInPod(container, 'target');
    capped.set(name, {
      target,
      lowerBound: capInPod(container, 'lowerBound'),
      upperBound: capInPod(container, 'upperBound'),
      limits: keepsLimits(name) ? {} : proportionalLimits(resources, target, ranges.container),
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
