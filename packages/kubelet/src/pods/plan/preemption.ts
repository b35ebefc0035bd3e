// Chooses the pods to preempt so that a critical pod can be admitted.
// Upstream: pkg/kubelet/preemption/preemption.go.
import { type BoundPod, type Node, podQosClass, type QosClass, type ResourceAmounts } from '@wherry/api';
import { isCriticalPod } from '../../podspec/pod-kind.ts';
import { findShortages, type Rejection, type Reservation } from './admission.ts';

export interface AdmittedPod {
  readonly pod: BoundPod;
  readonly reservation: Reservation;
}

/** `unmet` is what would still be missing without all pods that may be preempted. */
export type Preemption = { readonly victims: readonly BoundPod[] } | { readonly unmet: ResourceAmounts };

/** A pod of a higher QoS class is a victim only if all pods of the lower classes are not enough. */
export function podsToPreempt(critical: AdmittedPod, admitted: readonly AdmittedPod[], node: Node): Preemption {
  const reservations = admitted.map(({ reservation }) => reservation);
  const shortages = findShortages(critical.reservation.requests, reservations, node);
  const missing = Object.fromEntries(
    shortages.map(({ resource, requested, used, capacity }) => [resource, requested - (capacity - used)]),
  );
  const candidates = admitted.filter(({ pod }) => mayPreempt(critical.pod, pod));
  const unmet = missingWithout(missing, candidates);
  if (Object.keys(unmet).length > 0) {
    return { unmet };
  }
  const ofClass = (qos: QosClass) => candidates.filter(({ pod }) => podQosClass(pod) === qos);
  const bestEffort = ofClass('BestEffort');
  const burstable = ofClass('Burstable');
  const fromGuaranteed = choose(ofClass('Guaranteed'), missingWithout(missing, [...bestEffort, ...burstable]));
  const fromBurstable = choose(burstable, missingWithout(missing, [...bestEffort, ...fromGuaranteed]));
  const fromBestEffort = choose(bestEffort, missingWithout(missing, [...fromBurstable, ...fromGuaranteed]));
  return { victims: [...fromBestEffort, ...fromBurstable, ...fromGuaranteed].map(({ pod }) => pod) };
}

/** The rejection of a critical pod for which no preemption makes room. */
export function preemptionFailure(unmet: ResourceAmounts): Rejection {
  const list = Object.entries(unmet).map(([resource, amount]) => `(res: ${resource}, q: ${amount}), `);
  const cause = `preemption: error finding a set of pods to preempt: no set of running pods found to reclaim resources: [${list.join('')}]`;
  return {
    reason: 'UnexpectedAdmissionError',
    message: `Unexpected error while attempting to recover from admission failure: ${cause}`,
  };
}

function mayPreempt(critical: BoundPod, other: BoundPod): boolean {
  if (!isCriticalPod(other)) {
    return true;
  }
  const own = critical.spec?.priority;
  const others = other.spec?.priority;
  return own !== undefined && others !== undefined && own > others;
}

function amountOf({ reservation }: AdmittedPod, resource: string): number {
  return resource === 'pods' ? 1 : (reservation.requests[resource] ?? 0);
}

function missingWithout(missing: ResourceAmounts, victims: readonly AdmittedPod[]): ResourceAmounts {
  const left = Object.entries(missing).map(([resource, amount]) => {
    const freed = victims.reduce((sum, victim) => sum + amountOf(victim, resource), 0);
    return [resource, amount - freed] as const;
  });
  return Object.fromEntries(left.filter(([, amount]) => amount > 0));
}

/** The sum of the squares of the shares that are still missing without this pod. */
function distance(missing: ResourceAmounts, victim: AdmittedPod): number {
  const left = missingWithout(missing, [victim]);
  return Object.entries(missing).reduce((sum, [resource, amount]) => sum + ((left[resource] ?? 0) / amount) ** 2, 0);
}

/** Takes the pod that leaves the least missing, and of equal ones the smallest, until nothing is missing. */
function choose(candidates: readonly AdmittedPod[], missing: ResourceAmounts): readonly AdmittedPod[] {
  if (Object.keys(missing).length === 0) {
    return [];
  }
  const [best, ...others] = candidates.toSorted(
    (left, right) =>
      distance(missing, left) - distance(missing, right) ||
      amountOf(left, 'memory') - amountOf(right, 'memory') ||
      amountOf(left, 'cpu') - amountOf(right, 'cpu'),
  );
  return best === undefined ? [] : [best, ...choose(others, missingWithout(missing, [best]))];
}
