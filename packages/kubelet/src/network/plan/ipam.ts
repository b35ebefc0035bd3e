// IP address management for a node's pod CIDRs, like CNI's host-local. Addresses are allocated round-robin, so that one
// is reused as late as possible and traffic for its former pod has ceased.
import ipaddr from 'ipaddr.js';
import { ipv4, type KernelFamily, kernelFamilyOf } from './ip-family.ts';

export interface PodRange {
  readonly family: KernelFamily;
  readonly cidr: string;
  /** The network address, as bytes. */
  readonly network: readonly number[];
  /** Its first address is the pods' gateway: `10.244.1.1`. */
  readonly gateway: string;
  /** Number of addresses for pods. */
  readonly size: number;
}

/** Upstream's limit for an IPv6 network. */
const addressesMax = 65_536;
/** Offset of the first pod, after the network address and the gateway. */
const firstPod = 2;
/** The network address, the gateway and the IPv4 broadcast address. */
const notForPods = 3;

/** Undefined if the CIDR is invalid or too small for a gateway and a pod. */
export function podRange(cidr: string): PodRange | undefined {
  if (!ipaddr.isValidCIDR(cidr)) return undefined;
  const family = kernelFamilyOf(cidr);
  const length = ipaddr.parseCIDR(cidr)[1];
  if (length > family.bits - 2) return undefined;
  const network = (family === ipv4 ? ipaddr.IPv4 : ipaddr.IPv6).networkAddressFromCIDR(cidr).toByteArray();
  return {
    family,
    cidr: `${addressAt(network, 0)}/${length}`,
    network,
    gateway: addressAt(network, 1),
    size: Math.min(2 ** (family.bits - length), addressesMax) - notForPods,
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
  const last = lastAllocated === undefined ? undefined : offsetOf(ranges[0]?.network ?? [], lastAllocated);
  const start = last === undefined || last < firstPod || last >= firstPod + size ? 0 : last - firstPod + 1;
  for (let step = 0; step < size; step++) {
    const offset = firstPod + ((start + step) % size);
    const addresses = ranges.map(({ network }) => addressAt(network, offset));
    if (!addresses.some((address) => taken.has(address))) return addresses;
  }
  return undefined;
}

/** The address at an offset from the network address. */
export function addressAt(network: readonly number[], offset: number): string {
  const bytes = [...network];
  for (let at = bytes.length - 1, rest = offset; rest > 0 && at >= 0; at--) {
    const sum = (bytes[at] ?? 0) + rest;
    bytes[at] = sum % 256;
    rest = Math.floor(sum / 256);
  }
  return ipaddr.fromByteArray(bytes).toString();
}

function offsetOf(network: readonly number[], address: string): number | undefined {
  const bytes = ipaddr.isValid(address) ? ipaddr.parse(address).toByteArray() : [];
  if (bytes.length !== network.length) return undefined;
  return bytes.reduce((offset, byte, at) => offset * 256 + byte - (network[at] ?? 0), 0);
}
