// The proxy reads its node's addresses once, so it exits when they no longer hold, and is then started again.
// Upstream: pkg/proxy/node.go, NodeManager.
import type { Node, Stored } from '@wherry/api';
import type { Change } from '@wherry/client';
import { IP_FAMILIES } from '@wherry/formats';
import { addressesOf } from './plan/addresses.ts';

/** @returns a function that is given each change of the Node, and returns upstream's message if the proxy must exit */
export function exitReasons(): (change: Change<Stored<Node>>) => string | undefined {
  let first = '';
  return ({ kind, object }) => {
    if (kind === 'deleted') {
      return 'Node is being deleted';
    }
    const addresses = hostIpsOf(object).join();
    first ||= addresses;
    return addresses === first ? undefined : 'NodeIPs changed for the node';
  };
}

/** The first address of each family, and an InternalIP before an ExternalIP. */
function hostIpsOf(node: Node): readonly string[] {
  const ofType = (wanted: string) => (node.status?.addresses ?? []).filter(({ type }) => type === wanted);
  const all = [...ofType('InternalIP'), ...ofType('ExternalIP')].map(({ address }) => address);
  return IP_FAMILIES.flatMap((family) => addressesOf(family, all).slice(0, 1));
}
