import { compareQuantities } from '@wherry/api';
import type { ContainerPolicy, Quantities, UpdateMode, VerticalPodAutoscaler } from '../api/types.ts';

export function updateModeOf({ spec }: VerticalPodAutoscaler): UpdateMode {
  return spec?.updatePolicy?.updateMode ?? 'Recreate';
}

/** The container's own policy, or else the `*` policy. */
export function policyOf({ spec }: VerticalPodAutoscaler, container: string): ContainerPolicy | undefined {
  const policies = spec?.resourcePolicy?.containerPolicies ?? [];
  return (
    policies.find(({ containerName }) => containerName === container) ??
    policies.find(({ containerName }) => containerName === '*')
  );
}

export interface Bounded {
  readonly amounts: Quantities;
  /** The resources that were raised to the minimum, and those lowered to the maximum. */
  readonly raised: readonly string[];
  readonly lowered: readonly string[];
}

/**
 * Clamps amounts between minimums and maximums. A missing or zero bound does not apply; the maximum wins a conflict.
 */
export function bound(amounts: Quantities, minimums: Quantities = {}, maximums: Quantities = {}): Bounded {
  const bounded: Record<string, string | number> = {};
  const raised: string[] = [];
  const lowered: string[] = [];
  for (const [resource, original] of Object.entries(amounts)) {
    const minimum = minimums[resource] ?? 0;
    const maximum = maximums[resource] ?? 0;
    const isRaised = compareQuantities(original, minimum) < 0;
    const amount = isRaised ? minimum : original;
    const isLowered = compareQuantities(maximum, 0) !== 0 && compareQuantities(amount, maximum) > 0;
    if (isRaised) {
      raised.push(resource);
    }
    if (isLowered) {
      lowered.push(resource);
    }
    bounded[resource] = isLowered ? maximum : amount;
  }
  return { amounts: bounded, raised, lowered };
}
