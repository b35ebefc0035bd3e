// Chooses the pods to preempt so that a critical pod can be admitted.
// Upstream: pkg/kubelet/preemption/preemption.go.
import { type BoundPod, type Node, podQosClass } from '@wherry/api';
import { isCriticalPod } from '../../podspec/pod-kind.ts';
import { findShortage, type Reservation } from './admission.ts';

export interface AdmittedPod {
  readonly pod: BoundPod;
  readonly reservation: Reservation;
}

const qosRank = { BestEffort: 0, Burstable: 1, Guaranteed: 2 } as const;

/**
 * The victims, lowest priority and QoS class first. Empty if the pod fits already.
 * @returns undefined when preempting all candidates would not be enough
 */
export function podsToPreempt(
  reservation: Reservation,
  admitted: readonly AdmittedPod[],
  node: Node,
): readonly BoundPod[] | undefined {
  const fitsWithout = (victims: ReadonlySet<AdmittedPod>): boolean => {
    const others = admitted.filter((candidate) => !victims.has(candidate)).map((candidate) => candidate.reservation);
    return findShortage(reservation.requests, others, node) === undefined;
  };
  const order = admitted
    .filter(({ pod }) => !isCriticalPod(pod))
    .sort(
      (left, right) =>
        (left.pod.spec?.priority ?? 0) - (right.pod.spec?.priority ?? 0) ||
        qosRank[podQosClass(left.pod)] - qosRank[podQosClass(right.pod)],
    );
  const victims = new Set<AdmittedPod>();
  for (const candidate of order) {
    if (fitsWithout(victims)) break;
    victims.add(candidate);
  }
  if (!fitsWithout(victims)) return undefined;
  // Spares victims that turn out not to be needed.
  for (const candidate of [...victims].reverse()) {
    victims.delete(candidate);
    if (!fitsWithout(victims)) victims.add(candidate);
  }
  return order.filter((candidate) => victims.has(candidate)).map(({ pod }) => pod);
}
