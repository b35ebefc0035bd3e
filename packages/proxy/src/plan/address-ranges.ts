import { familyOf, formatIpNumber, parseIpBlock, parseIpNumber } from '@wherry/formats';
import { cidrOf } from './addresses.ts';

interface Range {
  readonly first: bigint;
  readonly last: bigint;
}

/** A CIDR minus its exceptions, as elements of an nftables interval set. */
export function blockElements(cidr: string, except: readonly string[] = []): readonly string[] {
  const family = familyOf(cidr);
  const block = rangeOf(cidr);
  if (block === undefined) {
    return [];
  }
  const holes = except
    .filter((hole) => familyOf(hole) === family)
    .map(rangeOf)
    .filter((range) => range !== undefined);
  return holes
    .reduce<readonly Range[]>((ranges, hole) => ranges.flatMap((range) => without(range, hole)), [block])
    .map(({ first, last }) => [...new Set([first, last])].map((value) => formatIpNumber(family, value)).join('-'));
}

/**
 * Whether an ipBlock contains the address.
 * @param address in canonical form
 */
export function blockContains(address: string, cidr: string, except: readonly string[] = []): boolean {
  if (familyOf(address) !== familyOf(cidr)) {
    return false;
  }
  const range = rangeOf(cidr);
  const value = parseIpNumber(address)?.value;
  if (range === undefined || value === undefined || value < range.first || range.last < value) {
    return false;
  }
  return !except.some((hole) => blockContains(address, hole));
}

function without(range: Range, hole: Range): readonly Range[] {
  if (hole.last < range.first || range.last < hole.first) {
    return [range];
  }
  const left = { first: range.first, last: hole.first - 1n };
  const right = { first: hole.last + 1n, last: range.last };
  return [left, right].filter(({ first, last }) => first <= last);
}

function rangeOf(cidr: string): Range | undefined {
  const block = parseIpBlock(cidrOf(familyOf(cidr), cidr) ?? '');
  return block && { first: block.first, last: block.first + block.size - 1n };
}
