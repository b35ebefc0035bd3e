import type { Condition, IPAddress, ServiceCIDR } from '@wherry/api';
import { isInCidr } from '@wherry/formats';

/** Keeps a range while Services have addresses of it. */
export const SERVICE_CIDR_FINALIZER = 'networking.k8s.io/service-cidr-finalizer';

/** Addresses may still be on their way when a range is deleted. */
const SETTLE_MS = 10_000;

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

/** One step towards a range that is protected and ready, or gone once nothing depends on it. */
export function planServiceCidr(
  range: ServiceCIDR,
  all: readonly ServiceCIDR[],
  addresses: readonly IPAddress[],
  nowMs: number,
  now: string,
): ServiceCidrPlan {
  const { finalizers = [], deletionTimestamp, generation } = range.metadata ?? {};
  const isProtected = finalizers.includes(SERVICE_CIDR_FINALIZER);
  const current = range.status?.conditions?.find(({ type }) => type === 'Ready');
  const report = (wanted: typeof READY | typeof TERMINATING): ServiceCidrPlan => {
    if (current?.status === wanted.status && current.reason === wanted.reason) return { kind: 'none' };
    const observed = generation === undefined ? {} : { observedGeneration: generation };
    return { kind: 'report', condition: { type: 'Ready', ...wanted, ...observed, lastTransitionTime: now } };
  };
  if (deletionTimestamp === undefined) return isProtected ? report(READY) : { kind: 'protect' };
  if (!isProtected) return { kind: 'none' };
  if (isNeeded(range, all, addresses)) return report(TERMINATING);
  const leftMs = Date.parse(deletionTimestamp) + SETTLE_MS - nowMs;
  return leftMs > 0 ? { kind: 'wait', afterMs: leftMs } : { kind: 'release' };
}

/** Some address lies in no other range that stays. */
function isNeeded(range: ServiceCIDR, all: readonly ServiceCIDR[], addresses: readonly IPAddress[]): boolean {
  const staying = all.filter(
    ({ metadata }) => metadata?.name !== range.metadata?.name && metadata?.deletionTimestamp === undefined,
  );
  return addresses.some(
    ({ metadata }) =>
      holds(range, metadata?.name ?? '') && !staying.some((other) => holds(other, metadata?.name ?? '')),
  );
}

function holds({ spec }: ServiceCIDR, text: string): boolean {
  return (spec?.cidrs ?? []).some((cidr) => isInCidr(text, cidr));
}
