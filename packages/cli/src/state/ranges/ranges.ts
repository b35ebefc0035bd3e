// Arithmetic on ranges of addresses, and those from which a cluster's are chosen.
import { assert, formatIpNumber, type IpBlock, parseIpBlock } from '@wherry/formats';

/** A range that something else on this host uses. */
export interface TakenRange {
  readonly cidr: string;
  /** The owner in words that fit into a sentence, such as `a route through tun0`. */
  readonly owner: string;
  /** Whether the owner is another cluster. */
  readonly isCluster?: true;
}

/** A wider route is a default route, which VPNs also set as two halves. It overlaps everything, and claims nothing. */
const CLAIM_PREFIX_MIN = 8;

export function blockOf(cidr: string): IpBlock {
  const block = parseIpBlock(cidr);
  assert(block !== undefined, () => `"${cidr}" is no CIDR`);
  return block;
}

/** False for a default route, and for a text that is no CIDR. */
export function overlaps(one: string, other: string): boolean {
  const a = parseIpBlock(one);
  const b = parseIpBlock(other);
  if (a === undefined || b === undefined || a.family !== b.family) {
    return false;
  }
  const isClaim = Math.min(a.prefixLength, b.prefixLength) >= CLAIM_PREFIX_MIN;
  return isClaim && a.first < b.first + b.size && b.first < a.first + a.size;
}

export const findOverlap = (cidr: string, taken: readonly TakenRange[]): TakenRange | undefined =>
  taken.find((range) => overlaps(cidr, range.cidr));

/** The range of that prefix length which contains the start of this one. */
export function enclosing(cidr: string, prefixLength: number): string {
  const { family, first } = blockOf(cidr.replace(/\d+$/, String(prefixLength)));
  return `${formatIpNumber(family, first)}/${prefixLength}`;
}

/** @param index 0 for the network's own address */
export function addressIn(cidr: string, index: number): string {
  const { family, first } = blockOf(cidr);
  return formatIpNumber(family, first + BigInt(index));
}

/** The IPv4 ranges of that prefix length in a pool; none if the pool is smaller. */
function partsOf(pool: string, prefixLength: number): readonly string[] {
  const length = Math.floor(2 ** (prefixLength - blockOf(pool).prefixLength));
  return Array.from({ length }, (_, index) => `${addressIn(pool, index * 2 ** (32 - prefixLength))}/${prefixLength}`);
}

/** The last pools are for hosts that route all of 10.0.0.0/8, as the VPNs of many companies do. */
const POD_POOLS = ['10.192.0.0/10', '10.128.0.0/10', '100.64.0.0/10', '172.20.0.0/14', '172.24.0.0/14'];

/** The ranges for pods of that prefix length, in the order of choice. */
export function podCandidates(prefixLength: number): readonly string[] {
  const first = ['10.244.0.0/14', '10.248.0.0/13'].flatMap((pool) => partsOf(pool, prefixLength));
  return [...new Set([...first, ...POD_POOLS.flatMap((pool) => partsOf(pool, prefixLength))])];
}

export const SERVICE_CIDR = '10.96.0.0/12';
export const IPV6_SERVICE_CIDR = 'fd00:10:96::/112';

export const serviceCandidates = {
  IPv4: [SERVICE_CIDR, '10.112.0.0/12', '172.28.0.0/16', '198.19.0.0/16'],
  IPv6: [IPV6_SERVICE_CIDR, 'fd00:10:112::/112', 'fd01:10:96::/112'],
} as const;
