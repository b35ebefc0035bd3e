import { familyOfIp, formatIpNumber, type IpBytes, type IpFamily, parseCidr, parseIp, unmapIp } from '@wherry/formats';
import { freeOffset } from './free-offset.ts';

/** A service CIDR, as text and as numbers. */
export interface IpRange {
  readonly cidr: string;
  readonly family: IpFamily;
  /** The network address, which is never allocated. */
  readonly base: bigint;
  /** The number of addresses, including those that are never allocated. */
  readonly size: bigint;
}

/** In larger ranges, dynamic allocation uses only the first 2³² addresses. */
const PICKED_OFFSET_MAX = 2 ** 32;

/** Dynamic allocation prefers addresses above this band, which leaves room for statically chosen ones (KEP-3070). */
const STATIC_BAND_MIN = 16;
const STATIC_BAND_MAX = 256;

const SIZE_MIN = 8n;
const SIZE_MAX = { IPv4: 2n ** 24n, IPv6: 2n ** 64n } as const;

/**
 * Parses --service-cluster-ip-range: one range, or one per IP family with the default first.
 * @throws Error for an invalid value
 */
export function parseServiceRanges(text: string): readonly [IpRange, ...IpRange[]] {
  const [first, ...others] = text.split(',').map(parseIpRange);
  const families = new Set([first, ...others].map((range) => range?.family));
  if (first === undefined || families.size <= others.length) {
    throw new Error(
      `Cannot use ${JSON.stringify(text)} as service range: --service-cluster-ip-range[0] and --service-cluster-ip-range[1] must be of different IP family, and there can be no third`,
    );
  }
  return [first, ...others];
}

function parseIpRange(text: string, index: number): IpRange {
  const refusal = (problem: string): Error =>
    new Error(`Cannot use ${JSON.stringify(text)} as service range: ${problem}`);
  const range = ipRange(text.trim());
  if (range === undefined) {
    throw refusal(`service-cluster-ip-range[${index}] is not a valid cidr`);
  }
  if (range.size < SIZE_MIN) {
    throw refusal(`the service cluster IP range must be at least ${SIZE_MIN} IP addresses`);
  }
  if (range.size > SIZE_MAX[range.family]) {
    throw refusal('it is larger than an IPv4 /8 or an IPv6 /64');
  }
  return range;
}

/** Undefined for an invalid CIDR. */
export function ipRange(cidr: string): IpRange | undefined {
  const block = parseCidr(cidr);
  if (block === undefined) {
    return undefined;
  }
  const size = 1n << BigInt(block.address.length * 8 - block.prefixLength);
  const number = toNumber(block.address);
  return { cidr, family: familyOfIp(block.address), base: number - (number % size), size };
}

function toNumber(address: IpBytes): bigint {
  return address.reduce((sum, byte) => sum * 256n + BigInt(byte), 0n);
}

export function addressAt({ base, family }: IpRange, offset: number): string {
  return formatIpNumber(family, base + BigInt(offset));
}

/** Whether an address can be given to a Service. */
export function isUsable(range: IpRange, address: string): boolean {
  const bytes = parseIp(address);
  if (bytes === undefined || familyOfIp(bytes) !== range.family) {
    return false;
  }
  const offset = toNumber(unmapIp(bytes)) - range.base;
  return offset >= 1n && offset <= lastOffset(range);
}

/** IPv4 reserves its last address for broadcast. */
function lastOffset({ family, size }: IpRange): bigint {
  return size - (family === 'IPv4' ? 2n : 1n);
}

function staticBand(range: IpRange): number {
  const sixteenth = Number(range.size / 16n);
  return Math.min(Math.max(STATIC_BAND_MIN, sixteenth), STATIC_BAND_MAX, Number(lastOffset(range)));
}

/** A random free address above the static band, or else within it; undefined when the range is full. */
export function freeAddress(
  range: IpRange,
  isTaken: (address: string) => boolean,
  randomInteger: (maxExclusive: number) => number,
): string | undefined {
  const offsets = { count: Math.min(Number(lastOffset(range)), PICKED_OFFSET_MAX), staticBand: staticBand(range) };
  const usableAt = (offset: number): string => addressAt(range, offset + 1);
  const offset = freeOffset(offsets, (offset) => isTaken(usableAt(offset)), randomInteger);
  return offset === undefined ? undefined : usableAt(offset);
}
