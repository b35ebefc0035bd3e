// Addresses and CIDRs as integers, for allocators and for arithmetic on ranges.
import { bitsOf, familyOf, formatIp, type IpBytes, type IpFamily, networkAddress, parseCidr, parseIp } from './ip.ts';

/** The addresses of a CIDR: `size` consecutive integers from `first`. */
export interface IpBlock {
  readonly family: IpFamily;
  readonly prefixLength: number;
  readonly first: bigint;
  readonly size: bigint;
}

/** Undefined when the text is not a CIDR. */
export function parseIpBlock(text: string): IpBlock | undefined {
  const cidr = parseCidr(text);
  if (cidr === undefined) {
    return undefined;
  }
  const { prefixLength } = cidr;
  const family = familyOf(text);
  const size = 1n << BigInt(bitsOf(family) - prefixLength);
  return { family, prefixLength, first: toInteger(networkAddress(cidr)), size };
}

/** Undefined when the text is not an address. */
export function parseIpNumber(text: string): { readonly family: IpFamily; readonly value: bigint } | undefined {
  const address = parseIp(text);
  return address && { family: familyOf(text), value: toInteger(address) };
}

export function formatIpNumber(family: IpFamily, value: bigint): string {
  const length = bitsOf(family) / 8;
  return formatIp(Array.from({ length }, (_, index) => Number((value >> BigInt(8 * (length - 1 - index))) & 255n)));
}

function toInteger(address: IpBytes): bigint {
  return address.reduce((value, byte) => (value << 8n) | BigInt(byte), 0n);
}
