// IP address management for a node's pod CIDRs, like CNI's host-local. Addresses are allocated round-robin, so that one
// is reused as late as possible and traffic for its former pod has ceased.
import { formatIpNumber, parseIpBlock, parseIpNumber } from '@wherry/formats';
import { type KernelFamily, kernelFamilyOf } from './ip-family.ts';

export interface PodRange {
  readonly family: KernelFamily;
  readonly cidr: string;
  /** The network address, as an integer. */
  readonly network: bigint;
  /** The pods' gateway, which is the first address of the range: `10.244.1.1`. */
  readonly gateway: string;
  /** Number of addresses for pods. */
  readonly size: number;
}

/** Upstream's limit for an IPv6 network. */
const ADDRESSES_MAX = 65_536;
/** Offset of the first pod, after the network address and the gateway. */
const FIRST_POD = 2;
/** The network address, the gateway and the IPv4 broadcast address. */
const NOT_FOR_PODS = 3;

/** Undefined if the CIDR is invalid or too small for a gateway and a pod. */
export function podRange(cidr: string): PodRange | undefined {
  const block = parseIpBlock(cidr);
  const family = kernelFamilyOf(cidr);
  if (block === undefined || block.size <= NOT_FOR_PODS) {
    return undefined;
  }
  const network = block.first;
  return {
    family,
    cidr: `${formatIpNumber(family.name, network)}/${block.prefixLength}`,
    network,
    gateway: formatIpNumber(family.name, network + 1n),
    size: Math.min(Number(block.size), ADDRESSES_MAX) - NOT_FOR_PODS,
  };
}

/**
 * The next free address of each range after `lastAllocated`, wrapping around. A pod has the same offset in every range.
 * Undefined when all are taken.
 * @param lastAllocated an address of the first range
 */
export function nextAddresses(
  ranges: readonly PodRange[],
  taken: ReadonlySet<string>,
  lastAllocated: string | undefined,
): readonly string[] | undefined {
  const size = Math.min(...ranges.map((range) => range.size));
  const primary = ranges[0];
  const address = parseIpNumber(lastAllocated ?? '');
  const last = primary && address?.family === primary.family.name ? Number(address.value - primary.network) : 0;
  const start = last < FIRST_POD || last >= FIRST_POD + size ? 0 : last - FIRST_POD + 1;
  for (let step = 0; step < size; step++) {
    const offset = BigInt(FIRST_POD + ((start + step) % size));
    const addresses = ranges.map(({ family, network }) => formatIpNumber(family.name, network + offset));
    if (!addresses.some((address) => taken.has(address))) {
      return addresses;
    }
  }
  return undefined;
}
