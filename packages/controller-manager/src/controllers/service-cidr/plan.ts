import type { Condition, IPAddress, ServiceCIDR, Stored } from '@wherry/api';
import { isInCidr } from '@wherry/formats';
import { DELETION_GRACE } from './waits.ts';

/** Keeps a ServiceCIDR while IPAddresses depend on it. */
export const SERVICE_CIDR_FINALIZER = 'networking.k8s.io/service-cidr-finalizer';

const MANAGED_BY_LABEL = 'ipaddress.kubernetes.io/managed-by';

export type ServiceCidrPlan =
  | { readonly kind: 'none' }
  | { readonly kind: 'protect' }
  | { readonly kind: 'report'; readonly condition: Condition }
  | { readonly kind: 'release' }
  | { readonly kind: 'wait'; readonly afterMs: number };

const READY = { status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' } as const;
const TERMINATING = {
  status: 'False',
  reason: 'Terminating',
  message: 'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
} as const;

/**
 * The next step: add the finalizer, set Ready, or remove the finalizer once no IPAddress depends on the ServiceCIDR.
 */
export function planServiceCidr(
  range: ServiceCIDR,
  all: readonly ServiceCIDR[],
  addresses: readonly Stored<IPAddress>[],
  nowMs: number,
  now: string,
): ServiceCidrPlan {
  const { finalizers = [], deletionTimestamp, generation } = range.metadata ?? {};
  const isProtected = finalizers.includes(SERVICE_CIDR_FINALIZER);
  const current = range.status?.conditions?.find(({ type }) => type === 'Ready');
  const report = (wanted: typeof READY | typeof TERMINATING): ServiceCidrPlan => {
    if (current?.status === wanted.status && current.reason === wanted.reason) {
      return { kind: 'none' };
    }
    const observed = generation === undefined ? {} : { observedGeneration: generation };
    return { kind: 'report', condition: { type: 'Ready', ...wanted, ...observed, lastTransitionTime: now } };
  };
  if (deletionTimestamp === undefined) {
    return isProtected ? report(READY) : { kind: 'protect' };
  }
  if (!isProtected) {
    return { kind: 'none' };
  }
  if (blockingAddress(range, all, addresses) !== undefined) {
    return report(TERMINATING);
  }
  const leftMs = Date.parse(deletionTimestamp) + DELETION_GRACE.ms - nowMs;
  return leftMs > 0 ? { kind: 'wait', afterMs: leftMs } : { kind: 'release' };
}

/** An IPAddress of the API server's allocator that is in this ServiceCIDR and in no other that remains. */
export function blockingAddress(
  range: ServiceCIDR,
  all: readonly ServiceCIDR[],
  addresses: readonly Stored<IPAddress>[],
): string | undefined {
  const staying = all.filter(
    ({ metadata }) => metadata?.name !== range.metadata?.name && metadata?.deletionTimestamp === undefined,
  );
  const ofServices = addresses.filter(({ metadata }) => metadata.labels?.[MANAGED_BY_LABEL] === 'ipallocator.k8s.io');
  return ofServices.find(
    ({ metadata }) => contains(range, metadata.name) && !staying.some((other) => contains(other, metadata.name)),
  )?.metadata.name;
}

function contains({ spec }: ServiceCIDR, text: string): boolean {
  return (spec?.cidrs ?? []).some((cidr) => isInCidr(text, cidr));
}
