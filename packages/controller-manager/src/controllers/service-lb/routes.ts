import type { EndpointSlice, Node } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { fnv1a32 } from '@wherry/formats';
import { type HostRoute, nodeAddress } from '../../routes/host-routes.ts';

/** A Service with an address, and the nodes that may take its traffic. */
export interface Balanced {
  readonly key: string;
  readonly address: string;
  /** Nodes that have endpoints, for externalTrafficPolicy Local; undefined: any node will do. */
  readonly nodes: ReadonlySet<string> | undefined;
}

const EXCLUDE_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** Nodes that can take traffic of a family, name → address. */
export function balancingNodes(nodes: readonly Node[], family: IpFamily): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { metadata, status } of nodes) {
    const address = nodeAddress(status, family);
    const ready = status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True');
    const excluded = metadata?.labels?.[EXCLUDE_LABEL] !== undefined || metadata?.deletionTimestamp !== undefined;
    if (address !== undefined && ready === true && !excluded) found.set(metadata?.name ?? '', address);
  }
  return found;
}

/** Nodes with an endpoint that is ready or, where none is anywhere, still serves while it ends. */
export function nodesWithEndpoints(slices: readonly EndpointSlice[]): ReadonlySet<string> {
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  const serving = endpoints.filter(({ conditions }) => conditions?.serving === true);
  const chosen = ready.length > 0 ? ready : serving;
  return new Set(chosen.map(({ nodeName }) => nodeName).filter((name) => name !== undefined));
}

/**
 * One node for each address. It spreads the connections further; a second one would only share a client's connections
 * between two memories of session affinity. An address stays where it is for as long as it can: moving it ends
 * connections. New ones are spread by name, so that a lost node moves nobody else's.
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
    if (current !== undefined && eligible.some(([, via]) => via === current))
      return [{ destination: address, via: current }];
    const [first, ...others] = eligible;
    if (first === undefined) return [];
    const weight = ([name]: readonly [string, string]) => scoreOf(`${key} ${name}`);
    const [, via] = others.reduce((best, next) => (weight(next) > weight(best) ? next : best), first);
    return [{ destination: address, via }];
  });
}

/** FNV-1a, mixed once more: names that differ in their last digit only must be far apart. */
function scoreOf(text: string): number {
  let hash = fnv1a32(text);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}
