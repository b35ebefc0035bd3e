import type { Node, Stored } from '@wherry/api';
import { bitsOf, formatIpNumber, type IpBlock, parseIpBlock } from '@wherry/formats';
import type { RangeUsage } from '../../metrics/node-ranges.ts';
import { podCidrs } from '../../routes/pod-cidrs.ts';
import type { NodeMaskSizes } from './mask-sizes.ts';

/** Upstream's limit: at most 65,536 node CIDRs in an IPv6 cluster CIDR. */
const IPV6_RANGE_BITS_MAX = 16;

/** A cluster CIDR, divided into one CIDR for each node. */
export interface ClusterRange {
  readonly block: IpBlock;
  readonly nodeMaskSize: number;
  /** The number of addresses in a node CIDR. */
  readonly nodeSize: bigint;
  /** The number of node CIDRs. */
  readonly count: bigint;
}

/**
 * @param clusterCidr one CIDR, or two of different families separated by a comma
 * @throws if a CIDR is invalid or cannot be divided by the mask size
 */
export function parseClusterRanges(clusterCidr: string, nodeMaskSizes: NodeMaskSizes): readonly ClusterRange[] {
  const ranges = clusterCidr.split(',').map((text): ClusterRange => {
    const block = parseIpBlock(text.trim());
    if (block === undefined) {
      throw new Error(`Cannot read cluster CIDR: invalid CIDR address: ${text}`);
    }
    const { family, prefixLength, size } = block;
    const nodeMaskSize = nodeMaskSizes[family];
    const rangeBits = nodeMaskSize - prefixLength;
    const isTooLarge = family === 'IPv6' && rangeBits > IPV6_RANGE_BITS_MAX;
    if (rangeBits < 0 || nodeMaskSize > bitsOf(family) || isTooLarge) {
      const problem =
        rangeBits < 0
          ? 'mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size'
          : 'the node CIDR size is too big';
      throw new Error(`Cannot cut cluster CIDR ${text} into node CIDRs of /${nodeMaskSize}: ${problem}`);
    }
    const count = 1n << BigInt(rangeBits);
    return { block, nodeMaskSize, nodeSize: size / count, count };
  });
  if (new Set(ranges.map(({ block }) => block.family)).size < ranges.length) {
    throw new Error(
      `Cannot use cluster CIDRs ${clusterCidr}: they are not configured as dual stack, with one of each IP family`,
    );
  }
  return ranges;
}

export interface Allocation {
  readonly node: Stored<Node>;
  /** Undefined if no CIDR is free. */
  readonly podCIDRs: readonly string[] | undefined;
}

/**
 * Allocates unused CIDRs to the nodes that have none.
 * @param reserved CIDRs that no node may get, such as the Service CIDR
 */
export function planAllocations(
  nodes: readonly Stored<Node>[],
  ranges: readonly ClusterRange[],
  reserved: readonly string[] = [],
): readonly Allocation[] {
  const unassigned = nodes.filter(
    (node) => podCidrs(node.spec).length === 0 && node.metadata.deletionTimestamp === undefined,
  );
  if (unassigned.length === 0) {
    return [];
  }
  const taken = [...reserved, ...nodes.flatMap(({ spec }) => podCidrs(spec))];
  const used = ranges.map((range) => new Set(taken.flatMap((cidr) => indexesIn(range, cidr))));
  const next = ranges.map(() => 0n);
  return unassigned.map((node) => {
    const podCIDRs: string[] = [];
    for (const [at, range] of ranges.entries()) {
      const occupied = used[at] ?? new Set<bigint>();
      let index = next[at] ?? 0n;
      while (index < range.count && occupied.has(index)) {
        index++;
      }
      next[at] = index + 1n;
      if (index >= range.count) {
        return { node, podCIDRs: undefined };
      }
      podCIDRs.push(formatRange(range, index));
    }
    return { node, podCIDRs };
  });
}

/** How many node CIDRs of each range these CIDRs take. */
export function usageOf(ranges: readonly ClusterRange[], cidrs: readonly string[]): readonly RangeUsage[] {
  return ranges.map((range) => {
    const { family, first, prefixLength } = range.block;
    return {
      clusterCIDR: `${formatIpNumber(family, first)}/${prefixLength}`,
      used: new Set(cidrs.flatMap((cidr) => indexesIn(range, cidr))).size,
      count: Number(range.count),
    };
  });
}

/** Why upstream's allocator cannot start with this node; undefined if its CIDRs are in the cluster's. */
export function foreignCidrProblem(
  { metadata: { name }, spec }: Stored<Node>,
  ranges: readonly ClusterRange[],
): string | undefined {
  for (const [index, cidr] of podCidrs(spec).entries()) {
    const range = ranges[index];
    if (range === undefined) {
      return `node:${name} has an allocated cidr: ${cidr} at index:${index} that does not exist in cluster cidrs configuration`;
    }
    if (indexesIn(range, cidr).length > 0) {
      continue;
    }
    const { family, first, prefixLength } = range.block;
    const problem = `cidr ${cidr} is out the range of cluster cidr ${formatIpNumber(family, first)}/${prefixLength}`;
    return `failed to mark cidr[${cidr}] at idx [${index}] as occupied for node: ${name}: ${problem}`;
  }
  return undefined;
}

/** The indexes of the node CIDRs that `cidr` overlaps; it may be larger or smaller than one of them. */
function indexesIn({ block, nodeSize, count }: ClusterRange, cidr: string): bigint[] {
  const taken = parseIpBlock(cidr);
  if (taken?.family !== block.family) {
    return [];
  }
  const end = taken.first + taken.size;
  if (end <= block.first) {
    return [];
  }
  const first = taken.first < block.first ? 0n : (taken.first - block.first) / nodeSize;
  const last = (end - 1n - block.first) / nodeSize;
  const indexes: bigint[] = [];
  for (let index = first; index <= last && index < count; index++) {
    indexes.push(index);
  }
  return indexes;
}

function formatRange({ block, nodeMaskSize, nodeSize }: ClusterRange, index: bigint): string {
  return `${formatIpNumber(block.family, block.first + index * nodeSize)}/${nodeMaskSize}`;
}
