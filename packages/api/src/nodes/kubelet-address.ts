import type { Node } from '../generated/types.ts';

/** Where a node's kubelet listens. */
export interface KubeletAddress {
  readonly host: string;
  readonly port: number;
}

const KUBELET_PORT = 10_250;

/**
 * @param types address types in order of preference.
 * @returns undefined when the node has no such address
 */
export function kubeletAddressOf({ status }: Node, types: readonly string[]): KubeletAddress | undefined {
  const host = types.map((type) => status?.addresses?.find((address) => address.type === type)?.address).find(Boolean);
  if (host === undefined) {
    return undefined;
  }
  // Go clients send 0 for an unset port.
  return { host, port: status?.daemonEndpoints?.kubeletEndpoint?.Port || KUBELET_PORT };
}

/** A node's pod CIDRs, the primary family first. Older nodes have only `podCIDR`. */
export function podCidrsOf(node: Node | undefined): readonly string[] {
  const { podCIDRs = [], podCIDR } = node?.spec ?? {};
  return podCIDRs.length > 0 || !podCIDR ? podCIDRs : [podCIDR];
}
