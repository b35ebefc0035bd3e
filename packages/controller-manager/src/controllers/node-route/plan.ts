import type { Node } from '@wherry/api';
import { familyOf } from '@wherry/formats';
import { type HostRoute, nodeAddress } from '../../routes/host-routes.ts';
import { podCidrs } from '../../routes/pod-cidrs.ts';

export interface NodeRoutes {
  /** Existing routes through current or former nodes of this cluster. */
  readonly own: readonly HostRoute[];
  readonly wanted: readonly HostRoute[];
  /** Pod CIDRs that are already routed elsewhere, because another cluster on this host uses them. */
  readonly taken: readonly string[];
}

/**
 * Plans a route to each node's pod CIDRs. Routes of other clusters are never replaced.
 * @param former addresses that nodes of this cluster had earlier
 */
export function planNodeRoutes(
  nodes: readonly Node[],
  present: readonly HostRoute[],
  former: ReadonlySet<string> = new Set(),
): NodeRoutes {
  const addresses = new Map<string, string>();
  for (const { spec, status, metadata } of nodes) {
    if (metadata?.deletionTimestamp !== undefined) {
      continue;
    }
    for (const cidr of podCidrs(spec)) {
      const address = nodeAddress(status, familyOf(cidr));
      if (address !== undefined) {
        addresses.set(cidr, address);
      }
    }
  }
  const gateways = new Set([...addresses.values(), ...former]);
  // Load balancer routes use the same gateways, but their destinations are single addresses.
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
