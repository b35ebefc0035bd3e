import { quantityOf, quantityOfMilli, resourceAmount } from '@wherry/api';
import type { Quantities } from '../api/types.ts';
import { proportionalLimits, type Ranges, type Resources } from './limits.ts';

/** A container of a pod, with its recommended requests. */
export interface Part {
  readonly resources: Resources;
  /** Undefined if the container has no recommendation. */
  readonly wanted: Quantities | undefined;
  readonly isLimitKept: boolean;
}

/**
 * The recommended requests are scaled together until the pod fits the LimitRanges of type Pod. Admission would reject it
 * otherwise.
 * @returns the factor for each resource
 */
export function podRangeFactors(parts: readonly Part[], ranges: Ranges): ReadonlyMap<string, number> {
  return new Map(['cpu', 'memory'].map((resource) => [resource, factorOf(resource, parts, ranges)]));
}

export function scaled(amounts: Quantities, factors: ReadonlyMap<string, number>): Quantities {
  const changed = Object.entries(amounts).map(([resource, amount]) => {
    const factor = factors.get(resource) ?? 1;
    return [resource, factor === 1 ? amount : times(resource, amount, factor)];
  });
  return Object.fromEntries(changed);
}

function factorOf(resource: string, parts: readonly Part[], { container, pod }: Ranges): number {
  const amountIn = (amounts: Quantities | undefined) => resourceAmount(resource, String(amounts?.[resource] ?? 0));
  // Sum the adjustable and the fixed amounts separately.
  const requests = { free: 0, fixed: 0 };
  const limits = { free: 0, fixed: 0 };
  for (const { resources, wanted, isLimitKept } of parts) {
    const isFree = wanted?.[resource] !== undefined && !isLimitKept;
    const which = isFree ? 'free' : 'fixed';
    requests[which] += amountIn(wanted?.[resource] === undefined ? resources.requests : wanted);
    limits[which] += amountIn(isFree ? proportionalLimits(resources, wanted, container) : resources.limits);
  }
  const podMin = amountIn(pod.min);
  const podMax = amountIn(pod.max);
  if (podMax > limits.fixed && limits.free > podMax - limits.fixed) {
    return (podMax - limits.fixed) / limits.free;
  }
  if (requests.free > 0 && requests.free + requests.fixed < podMin) {
    return (podMin - requests.fixed) / requests.free;
  }
  return 1;
}

function times(resource: string, amount: string | number, factor: number): string {
  const exact = resourceAmount(resource, String(amount)) * factor;
  const whole = factor < 1 ? Math.floor(exact) : Math.ceil(exact);
  return resource === 'cpu' ? quantityOfMilli(whole) : quantityOf(whole);
}
