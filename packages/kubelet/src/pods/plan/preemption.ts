// Who makes room when the node has none for a pod of the system.
import { type Node, type Pod, podQosClass } from '@wherry/api';
import { isCriticalPod } from '../../podspec/pod-kind.ts';
import { type Claim, shortageOf } from './admission.ts';

export interface Tenant {
  readonly pod: Pod;
  readonly claim: Claim;
}

const promised = { BestEffort: 0, Burstable: 1, Guaranteed: 2 } as const;

/**
 * The pods that have to go, those of least priority and with the fewest promises first; none when there is room.
 * @returns undefined when even that would not be enough
 */
export function podsToPreempt(claim: Claim, tenants: readonly Tenant[], node: Node): readonly Pod[] | undefined {
  const fitsWithout = (gone: ReadonlySet<Tenant>): boolean => {
    const others = tenants.filter((tenant) => !gone.has(tenant)).map((tenant) => tenant.claim);
    return shortageOf(claim.requests, others, node) === undefined;
  };
  const order = tenants
    .filter(({ pod }) => !isCriticalPod(pod))
    .sort(
      (left, right) =>
        (left.pod.spec?.priority ?? 0) - (right.pod.spec?.priority ?? 0) ||
        promised[podQosClass(left.pod)] - promised[podQosClass(right.pod)],
    );
  const gone = new Set<Tenant>();
  for (const tenant of order) {
    if (fitsWithout(gone)) break;
    gone.add(tenant);
  }
  if (!fitsWithout(gone)) return undefined;
  // Some were chosen before it showed that they free nothing that is needed.
  for (const tenant of [...gone].reverse()) {
    gone.delete(tenant);
    if (!fitsWithout(gone)) gone.add(tenant);
  }
  return order.filter((tenant) => gone.has(tenant)).map(({ pod }) => pod);
}
