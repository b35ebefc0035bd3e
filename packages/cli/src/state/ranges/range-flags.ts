import { type IpFamily, parseIpBlock } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { enclosing, overlaps } from './ranges.ts';

/** The flags of `up` that choose ranges. Each has one CIDR, or one for each IP family with a comma. */
export interface RangeFlags {
  readonly podNetworkCidr?: string;
  readonly serviceCidr?: string;
  readonly subnet?: string;
}

export type ByFamily = { readonly [family in IpFamily]?: string };

export interface GivenRanges {
  readonly pods: ByFamily;
  readonly services: ByFamily;
  readonly subnet: ByFamily;
}

/**
 * Each node takes a /24 or a /64 of the pods' range, and upstream allows 16 bits for that. DNS has the tenth address of the
 * Services' range. The addresses of nodes, API servers and load balancers have fixed places in a subnet.
 */
const prefixLengths = {
  '--pod-network-cidr': { IPv4: [8, 24], IPv6: [48, 64] },
  '--service-cidr': { IPv4: [12, 27], IPv6: [108, 123] },
  '--subnet': { IPv4: [24, 24], IPv6: [64, 64] },
} as const;

/** Unspecified, loopback, link-local, multicast and IPv4-mapped addresses. */
const UNUSABLE = ['0.0.0.0/8', '127.0.0.0/8', '169.254.0.0/16', '::/8', 'fe80::/10', 'ff00::/8'];
const FIRST_IPV4_MULTICAST = 224;

/** @throws Failure for a range that no cluster can have */
export function parseRangeFlags({ podNetworkCidr, serviceCidr, subnet }: RangeFlags): GivenRanges {
  const given = {
    pods: parseFlag('--pod-network-cidr', podNetworkCidr),
    services: parseFlag('--service-cidr', serviceCidr),
    subnet: parseFlag('--subnet', subnet),
  };
  const all = Object.values(given).flatMap((ranges) => Object.values(ranges));
  for (const [index, cidr] of all.entries()) {
    const other = all.slice(index + 1).find((each) => overlaps(cidr, each));
    if (other !== undefined) {
      throw new Failure(
        `Cannot use both ${cidr} and ${other}: the ranges of pods, Services and nodes must not overlap`,
      );
    }
  }
  return given;
}

function parseFlag(flag: keyof typeof prefixLengths, text: string | undefined): ByFamily {
  const ranges: { [family in IpFamily]?: string } = {};
  for (const item of text?.split(',') ?? []) {
    const refuse = (why: string) => new Failure(`Cannot use ${flag} "${item}": ${why}`);
    const block = parseIpBlock(item);
    if (block === undefined) {
      throw refuse('it must be a CIDR, such as 10.50.0.0/24');
    }
    const { family, prefixLength } = block;
    const [min, max] = prefixLengths[flag][family];
    if (prefixLength < min || prefixLength > max) {
      throw refuse(`its prefix length must be ${min === max ? min : `from ${min} to ${max}`}`);
    }
    if (ranges[family] !== undefined) {
      throw refuse('give one range for each IP family');
    }
    const cidr = enclosing(item, prefixLength);
    const isMulticast = family === 'IPv4' && Number.parseInt(cidr, 10) >= FIRST_IPV4_MULTICAST;
    if (isMulticast || UNUSABLE.some((each) => overlaps(cidr, each))) {
      throw refuse('these addresses are reserved');
    }
    ranges[family] = cidr;
  }
  return ranges;
}
