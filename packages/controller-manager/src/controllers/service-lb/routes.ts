import type { EndpointSlice, Node, Stored } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { fnv1a32 } from '@wherry/formats';
import { type HostRoute, nodeAddress } from '../../routes/host-routes.ts';

/** A Service's load balancer address, and the nodes that may receive its traffic. */
export interface Balanced {
  readonly key: string;
  readonly address: string;
  /** The nodes with endpoints, for externalTrafficPolicy Local; undefined if any node will do. */
  readonly nodes: ReadonlySet<string> | undefined;
}

const EXCLUDE_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** The address of each node that can receive traffic of a family, by node name. */
export function balancingNodes(nodes: readonly Stored<Node>[], family: IpFamily): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { metadata, status } of nodes) {
    const address = nodeAddress(status, family);
    const ready = status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True');
    const excluded = metadata.labels?.[EXCLUDE_LABEL] !== undefined || metadata.deletionTimestamp !== undefined;
    if (address !== undefined && ready === true && !excluded) {
      found.set(metadata.name, address);
    }
  }
  return found;
}

/** The nodes with a ready endpoint or, if there is none, with a terminating endpoint that is still serving. */
export function nodesWithEndpoints(slices: readonly EndpointSlice[]): ReadonlySet<string> {
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  const serving = endpoints.filter(({ conditions }) => conditions?.serving === true);
  const chosen = ready.length > 0 ? ready : serving;
  return new Set(chosen.map(({ nodeName }) => nodeName).filter((name) => name !== undefined));
}

/**
 * Routes each address to one node, whose proxy balances the connections. A second node would split a client's
 * connections between two session affinity tables. A route stays on its node as long as possible, because moving it
 * breaks connections. New routes use rendezvous hashing, so that losing a node moves only that node's addresses.
 */
export function planRoutes(
  balanced: readonly Balanced[],
  nodes: ReadonlyMap<string, string>,
  present: readonly HostRoute[],
): readonly HostRoute[] {
  const before = new Map(present.map(({ destination, via }) => [destination, via]));
  return balanced.flatMap(({ key, address, nodes: wanted }) => {
    const eligible = [...nodes].filter(([name]) => wanted === undefined || wanted.has(name));
    const current = before.get(address);
    if (current !== undefined && eligible.some(([, via]) => via === current)) {
      return [{ destination: address, via: current }];
    }
    const [first, ...others] = eligible;
    if (first === undefined) {
      return [];
    }
    const weight = ([name]: readonly [string, string]) => rendezvousScore(`${key} ${name}`);
    const [, via] = others.reduce((best, next) => (weight(next) > weight(best) ? next : best), first);
    return [{ destination: address, via }];
  });
}

/** FNV-1a with an extra mixing step, so that names that differ only in the last digit score far apart. */
function rendezvousScore(text: string): number {
  let hash = fnv1a32(text);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}
