// Upstream: pkg/proxy/topology.go, CategorizeEndpoints.
import type { EndpointSlice, ServicePort } from '@wherry/api';
import { formatHostPort, type IpFamily } from '@wherry/formats';
import { addressOf } from './addresses.ts';

export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

/** The node that the rules are for. */
export interface NodeView {
  readonly nodeName: string;
  /** Undefined when the node has no zone label. Zone hints are ignored then. */
  readonly zone?: string | undefined;
}

/** An endpoint with the conditions and hints that decide whether it gets traffic. */
export interface Candidate extends Endpoint {
  readonly ready: boolean;
  readonly serving: boolean;
  readonly terminating: boolean;
  readonly local: boolean;
  /** Topology hints; undefined when the EndpointSlice has none. */
  readonly forZones: readonly string[] | undefined;
  readonly forNodes: readonly string[] | undefined;
}

export interface EndpointCategories {
  readonly cluster: readonly Endpoint[];
  readonly local: readonly Endpoint[];
}

/** The endpoints of one Service port in one family, without duplicates and sorted by address. */
export function endpointsOfPort(
  slices: readonly EndpointSlice[],
  servicePort: ServicePort,
  nodeName: string,
  family: IpFamily,
): readonly Candidate[] {
  const found = new Map<string, Candidate>();
  for (const slice of slices) {
    if (slice.addressType !== family) {
      continue;
    }
    const port = slice.ports?.find(
      (entry) =>
        (entry.name ?? '') === (servicePort.name ?? '') &&
        (entry.protocol ?? 'TCP') === (servicePort.protocol ?? 'TCP') &&
        entry.port !== undefined,
    )?.port;
    if (port === undefined) {
      continue;
    }
    for (const endpoint of slice.endpoints ?? []) {
      const ip = addressOf(family, endpoint.addresses[0] ?? '');
      if (ip === undefined) {
        continue;
      }
      const ready = endpoint.conditions?.ready ?? true;
      const candidate: Candidate = {
        ip,
        port,
        ready,
        serving: endpoint.conditions?.serving ?? ready,
        terminating: endpoint.conditions?.terminating ?? false,
        local: endpoint.nodeName === nodeName,
        forZones: namesOf(endpoint.hints?.forZones),
        forNodes: namesOf(endpoint.hints?.forNodes),
      };
      // An endpoint that moves between slices is briefly in both. The ready copy wins.
      const key = `${ip}:${port}`;
      const known = found.get(key);
      if (known === undefined || (!known.ready && candidate.ready)) {
        found.set(key, candidate);
      }
    }
  }
  return [...found.values()].sort((a, b) => compareAddresses(a, b));
}

function namesOf(hints: readonly { readonly name: string }[] | undefined): readonly string[] | undefined {
  return hints === undefined || hints.length === 0 ? undefined : hints.map(({ name }) => name);
}

/**
 * Chooses the endpoints that get traffic: the ready ones, narrowed by topology hints. If none is ready, it falls back
 * to serving, terminating ones (KEP-1669), separately for the cluster and for this node.
 */
export function categorizeEndpoints(candidates: readonly Candidate[], node: NodeView): EndpointCategories {
  return { cluster: usable(applyHints(candidates, node)), local: usable(candidates.filter((entry) => entry.local)) };
}

/**
 * Follows hints only when every ready endpoint has them and one names this node or zone (KEPs 2433, 4444 and 3015).
 * Partly written hints would send all traffic to a few endpoints.
 */
function applyHints(candidates: readonly Candidate[], { nodeName, zone }: NodeView): readonly Candidate[] {
  const ready = candidates.filter((entry) => entry.ready);
  const hintedFor = (here: string | undefined, hints: (entry: Candidate) => readonly string[] | undefined) => {
    if (here === undefined || ready.some((entry) => hints(entry) === undefined)) {
      return [];
    }
    return ready.filter((entry) => hints(entry)?.includes(here));
  };
  for (const chosen of [hintedFor(nodeName, (entry) => entry.forNodes), hintedFor(zone, (entry) => entry.forZones)]) {
    if (chosen.length > 0) {
      return chosen;
    }
  }
  return candidates;
}

function usable(candidates: readonly Candidate[]): readonly Endpoint[] {
  const ready = candidates.filter((entry) => entry.ready);
  const chosen = ready.length > 0 ? ready : candidates.filter((entry) => entry.serving && entry.terminating);
  return chosen.map(({ ip, port }) => ({ ip, port }));
}

export function servingEndpoints(candidates: readonly Candidate[]): readonly Endpoint[] {
  return candidates.filter(({ serving }) => serving).map(({ ip, port }) => ({ ip, port }));
}

export function endpointKey(endpoint: Endpoint): string {
  return formatHostPort(endpoint.ip, endpoint.port);
}

function compareAddresses(a: Endpoint, b: Endpoint): number {
  return a.ip === b.ip ? a.port - b.port : a.ip < b.ip ? -1 : 1;
}

/**
 * Assigns each endpoint a slot 0…n-1 and keeps it in its previous slot, so that adding or removing one endpoint changes
 * one or two slots instead of all.
 */
export function placeEndpoints(previous: readonly Endpoint[], wanted: readonly Endpoint[]): readonly Endpoint[] {
  const unplaced = new Map(wanted.map((endpoint) => [endpointKey(endpoint), endpoint]));
  const slots: (Endpoint | undefined)[] = wanted.map((_, index) => {
    const kept = previous[index];
    if (kept === undefined || !unplaced.delete(endpointKey(kept))) {
      return undefined;
    }
    return kept;
  });
  const rest = unplaced.values();
  return slots.map((slot) => {
    if (slot !== undefined) {
      return slot;
    }
    const next = rest.next().value;
    if (next === undefined) {
      throw new Error(`Cannot place ${wanted.length} endpoints: an address is listed twice`);
    }
    return next;
  });
}
