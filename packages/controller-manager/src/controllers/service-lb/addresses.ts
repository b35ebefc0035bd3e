import { formatIpNumber, type IpBlock, parseIpBlock, parseIpNumber } from '@wherry/formats';

/** @throws if an entry is not a CIDR */
export function parseRanges(cidrs: readonly string[]): readonly IpBlock[] {
  return cidrs.map((cidr) => {
    const block = parseIpBlock(cidr.trim());
    if (block === undefined) {
      throw new Error(`Cannot give out load balancer addresses of ${cidr}: it is no CIDR`);
    }
    return block;
  });
}

export function isWithin(ranges: readonly IpBlock[], address: string): boolean {
  // Reject leading zeros: the address is used as written, and `ip` would parse them as octal.
  const number = /(^|\.)0\d+(\.|$)/.test(address) ? undefined : parseIpNumber(address);
  return (
    number !== undefined &&
    ranges.some(
      ({ family, first, size }) => family === number.family && first <= number.value && number.value < first + size,
    )
  );
}

/**
 * The next free address after `lastAllocated`, wrapping around; undefined if all are taken. This reuses an address as late
 * as possible, because clients may still associate it with its previous Service.
 * @param ranges of one IP family
 */
export function nextAddress(
  ranges: readonly IpBlock[],
  isTaken: (address: string) => boolean,
  lastAllocated: string | undefined,
): string | undefined {
  const last = parseIpNumber(lastAllocated ?? '')?.value ?? -1n;
  const after = ranges.map((range) => ({ ...range, from: max(range.first, last + 1n), to: range.first + range.size }));
  const before = ranges.map((range) => ({ ...range, from: range.first, to: min(range.first + range.size, last + 1n) }));
  for (const { family, from, to } of [...after, ...before]) {
    for (let value = from; value < to; value++) {
      const address = formatIpNumber(family, value);
      if (!isTaken(address)) {
        return address;
      }
    }
  }
  return undefined;
}

const max = (left: bigint, right: bigint): bigint => (left > right ? left : right);
const min = (left: bigint, right: bigint): bigint => (left < right ? left : right);
