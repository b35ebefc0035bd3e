// Addresses of a node's pod CIDRs. Which are taken is read back from the running sandboxes, so nothing is stored but
// the last one given out: an address is used again as late as possible, so that nobody talks to its former owner.
import ipaddr from 'ipaddr.js';
import { ipv4, type KernelFamily, kernelFamilyOf } from './ip-family.ts';

export interface PodRange {
  readonly family: KernelFamily;
  readonly cidr: string;
  /** The network's own address, byte by byte. */
  readonly network: readonly number[];
  /** Its first address is the pods' gateway: `10.244.1.1`. */
  readonly gateway: string;
  /** Pods that find room. */
  readonly size: number;
}

/** Upstream gives out no more of an IPv6 network. */
const addressesMax = 65_536;
/** Network and gateway. */
const firstPod = 2;
/** Those two, and the last, to which IPv4 broadcasts. */
const notForPods = 3;

/** The range of a CIDR; undefined if it is no network with room for a gateway and a pod. */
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
 * The next free address of each range after `lastGiven`, going round: a pod's have the same number in all of them.
 * Undefined when all are taken.
 * @param lastGiven of the first range
 */
export function nextAddresses(
  ranges: readonly PodRange[],
  taken: ReadonlySet<string>,
  lastGiven: string | undefined,
): readonly string[] | undefined {
  const size = Math.min(...ranges.map((range) => range.size));
  const last = lastGiven === undefined ? undefined : offsetOf(ranges[0]?.network ?? [], lastGiven);
  const start = last === undefined || last < firstPod || last >= firstPod + size ? 0 : last - firstPod + 1;
  for (let step = 0; step < size; step++) {
    const offset = firstPod + ((start + step) % size);
    const addresses = ranges.map(({ network }) => addressAt(network, offset));
    if (!addresses.some((address) => taken.has(address))) return addresses;
  }
  return undefined;
}

/** The address that many after the network's own. */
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
