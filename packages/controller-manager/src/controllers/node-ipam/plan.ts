import type { Node } from '@wherry/api';
import { bitsOf, formatIpNumber, type IpBlock, parseIpBlock } from '@wherry/formats';
import { podCidrs } from '../../routes/pod-cidrs.ts';
import type { NodeMaskSizes } from './mask-sizes.ts';

/** Upstream's limit, so that a cluster has no more than 65,536 of them. */
const IPV6_RANGE_BITS_MAX = 16;

/** A cluster range that is cut into one range a node. */
export interface ClusterRange {
  readonly block: IpBlock;
  readonly nodeMaskSize: number;
  /** Addresses of one node's range. */
  readonly nodeSize: bigint;
  /** Number of node ranges it holds. */
  readonly count: bigint;
}

/**
 * @param clusterCidr one range, or two of different families separated by a comma
 * @throws when a range cannot be read or cut
 */
export function parseClusterRanges(clusterCidr: string, nodeMaskSizes: NodeMaskSizes): readonly ClusterRange[] {
  const ranges = clusterCidr.split(',').map((text): ClusterRange => {
    const block = parseIpBlock(text.trim());
    if (block === undefined) throw new Error(`Cannot read cluster CIDR ${text}`);
    const { family, prefixLength, size } = block;
    const nodeMaskSize = nodeMaskSizes[family];
    const rangeBits = nodeMaskSize - prefixLength;
    const isTooLarge = family === 'IPv6' && rangeBits > IPV6_RANGE_BITS_MAX;
    if (rangeBits < 0 || nodeMaskSize > bitsOf(family) || isTooLarge) {
      throw new Error(`Cannot cut cluster CIDR ${text} into node CIDRs of /${nodeMaskSize}`);
    }
    const count = 1n << BigInt(rangeBits);
    return { block, nodeMaskSize, nodeSize: size / count, count };
  });
  if (new Set(ranges.map(({ block }) => block.family)).size < ranges.length) {
    throw new Error(`Cannot use cluster CIDRs ${clusterCidr}: there may be one of each IP family`);
  }
  return ranges;
}

export interface Allocation {
  readonly node: Node;
  /** undefined when no range is free. */
  readonly podCIDRs: readonly string[] | undefined;
}

/**
 * Ranges for the nodes that have none, never one that any node has.
 * @param reserved CIDRs that are no node's, such as that of Services
 */
export function planAllocations(
  nodes: readonly Node[],
  ranges: readonly ClusterRange[],
  reserved: readonly string[] = [],
): readonly Allocation[] {
  const taken = [...reserved, ...nodes.flatMap(({ spec }) => podCidrs(spec))];
  const used = ranges.map((range) => new Set(taken.flatMap((cidr) => indexesIn(range, cidr))));
  const needy = nodes.filter(
    (node) => podCidrs(node.spec).length === 0 && node.metadata?.deletionTimestamp === undefined,
  );
  const next = ranges.map(() => 0n);
  return needy.map((node) => {
    const podCIDRs: string[] = [];
    for (const [at, range] of ranges.entries()) {
      const occupied = used[at] ?? new Set<bigint>();
      let index = next[at] ?? 0n;
      while (index < range.count && occupied.has(index)) index++;
      if (index >= range.count) return { node, podCIDRs: undefined };
      next[at] = index + 1n;
      podCIDRs.push(formatRange(range, index));
    }
    return { node, podCIDRs };
  });
}

/** What a CIDR covers of a range, by index; it may be larger or smaller than a node's. */
function indexesIn({ block, nodeSize, count }: ClusterRange, cidr: string): bigint[] {
  const taken = parseIpBlock(cidr);
  if (taken?.family !== block.family) return [];
  const end = taken.first + taken.size;
  if (end <= block.first) return [];
  const first = taken.first < block.first ? 0n : (taken.first - block.first) / nodeSize;
  const last = (end - 1n - block.first) / nodeSize;
  const indexes: bigint[] = [];
  for (let index = first; index <= last && index < count; index++) indexes.push(index);
  return indexes;
}

function formatRange({ block, nodeMaskSize, nodeSize }: ClusterRange, index: bigint): string {
  return `${formatIpNumber(block.family, block.first + index * nodeSize)}/${nodeMaskSize}`;
}
