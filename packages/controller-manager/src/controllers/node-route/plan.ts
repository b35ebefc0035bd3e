import type { Node } from '@wherry/api';
import { familyOf } from '@wherry/formats';
import { type HostRoute, nodeAddress } from '../../routes/host-routes.ts';
import { podCidrs } from '../../routes/pod-cidrs.ts';

export interface NodeRoutes {
  /** Present routes of ours: those that lead to this cluster's nodes, or to where they were. */
  readonly own: readonly HostRoute[];
  readonly wanted: readonly HostRoute[];
  /** Pod networks that lead elsewhere already: another cluster on this host has the same. */
  readonly taken: readonly string[];
}

/**
 * Routes to each node's pods. A route of somebody else's is never replaced.
 * @param former addresses that nodes of this cluster have had
 */
export function planNodeRoutes(
  nodes: readonly Node[],
  present: readonly HostRoute[],
  former: ReadonlySet<string> = new Set(),
): NodeRoutes {
  const addresses = new Map<string, string>();
  for (const { spec, status, metadata } of nodes) {
    if (metadata?.deletionTimestamp !== undefined) continue;
    for (const cidr of podCidrs(spec)) {
      const address = nodeAddress(status, familyOf(cidr));
      if (address !== undefined) addresses.set(cidr, address);
    }
  }
  const gateways = new Set([...addresses.values(), ...former]);
  // Routes to load balancer addresses lead to the same nodes, but to no network.
  const networks = present.filter(({ destination }) => destination.includes('/'));
  const own = networks.filter(({ via }) => gateways.has(via));
  const foreign = new Set(networks.filter(({ via }) => !gateways.has(via)).map(({ destination }) => destination));
  const all = [...addresses].map(([destination, via]) => ({ destination, via }));
  return {
    own,
    wanted: all.filter(({ destination }) => !foreign.has(destination)),
    taken: all.map(({ destination }) => destination).filter((destination) => foreign.has(destination)),
  };
}
