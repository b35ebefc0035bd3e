import type { Service } from '@wherry/api';
import { familyOf, type IpBlock, type IpFamily } from '@wherry/formats';
import { isWithin, nextAddress } from './addresses.ts';

/** Keeps a deleted Service until this provider has released its addresses. */
export const CLEANUP_FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';

export type BalancerPlan =
  /** One address for each of the Service's IP families that this provider supports. */
  | { readonly kind: 'ensure'; readonly addresses: readonly string[]; readonly finalizers: readonly string[] }
  | { readonly kind: 'release'; readonly finalizers: readonly string[]; readonly why: string }
  | { readonly kind: 'refuse'; readonly why: string };

export interface BalancerInput {
  readonly service: Service;
  readonly ranges: readonly IpBlock[];
  /** Whether another Service has the address. */
  readonly isTaken: (address: string) => boolean;
  /** The most recently allocated address of each family. */
  readonly lastAllocated: ReadonlyMap<IpFamily, string>;
}

/** Whether this provider manages the Service. One with a loadBalancerClass belongs to another provider. */
export function wantsBalancer({ metadata, spec }: Service): boolean {
  return (
    spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined && metadata?.deletionTimestamp === undefined
  );
}

/** The addresses that this provider has allocated to the Service. */
export function balancerAddresses(service: Service, ranges: readonly IpBlock[]): readonly string[] {
  if (service.metadata?.finalizers?.includes(CLEANUP_FINALIZER) !== true) {
    return [];
  }
  const points = service.status?.loadBalancer?.ingress ?? [];
  const addresses = points.map(({ ip = '' }) => ip);
  return addresses.every((ip) => isWithin(ranges, ip)) ? addresses : [];
}

/** The change that a Service needs; undefined if none. */
export function planBalancer(input: BalancerInput): BalancerPlan | undefined {
  const { service, ranges, isTaken } = input;
  const finalizers = service.metadata?.finalizers ?? [];
  if (!wantsBalancer(service)) {
    if (!finalizers.includes(CLEANUP_FINALIZER)) {
      return undefined;
    }
    const why =
      service.metadata?.deletionTimestamp === undefined
        ? 'the type is no longer LoadBalancer'
        : 'the Service is deleted';
    return { kind: 'release', finalizers: finalizers.filter((entry) => entry !== CLEANUP_FINALIZER), why };
  }
  const has = balancerAddresses(service, ranges);
  const requested = service.spec?.loadBalancerIP ?? '';
  const problem = requested === '' ? undefined : whyUnavailable(requested, ranges, isTaken);
  if (problem !== undefined) {
    return { kind: 'refuse', why: `loadBalancerIP ${requested} ${problem}` };
  }
  const { ipFamilies = ['IPv4'] } = service.spec ?? {};
  const families = familiesOf(ranges).filter((family) => ipFamilies.includes(family));
  if (families.length === 0) {
    return { kind: 'refuse', why: `this provider has no ${ipFamilies.join(' or ')} addresses` };
  }
  const addresses: string[] = [];
  // Use the order of spec.ipFamilies: clients try the first address.
  for (const family of families.sort((left, right) => ipFamilies.indexOf(left) - ipFamilies.indexOf(right))) {
    const kept = has.find((address) => familyOf(address) === family && !isTaken(address));
    const own = ranges.filter((range) => range.family === family);
    const wanted = requested !== '' && familyOf(requested) === family ? requested : kept;
    const address = wanted ?? nextAddress(own, isTaken, input.lastAllocated.get(family));
    if (address === undefined) {
      return { kind: 'refuse', why: `all ${family} addresses are in use` };
    }
    addresses.push(address);
  }
  if (addresses.join() === has.join()) {
    return undefined;
  }
  const kept = finalizers.includes(CLEANUP_FINALIZER) ? finalizers : [...finalizers, CLEANUP_FINALIZER];
  return { kind: 'ensure', addresses, finalizers: kept };
}

function whyUnavailable(
  requested: string,
  ranges: readonly IpBlock[],
  isTaken: (address: string) => boolean,
): string | undefined {
  if (!isWithin(ranges, requested)) {
    return "is not one of this provider's";
  }
  return isTaken(requested) ? 'belongs to another Service' : undefined;
}

const familiesOf = (ranges: readonly IpBlock[]): IpFamily[] => [...new Set(ranges.map(({ family }) => family))];
