// Topology Aware Routing (KEP-2433). Upstream: k8s.io/endpointslice/topologycache/topologycache.go, AddHints.
// Each zone gets endpoints in proportion to its allocatable CPU, its own endpoints first. If any zone would be
// overloaded, no hints are set.
import { type Node, quantityToNumber, type Service } from '@wherry/api';

/** Each zone's share of allocatable CPU; undefined if a node lacks zone or CPU, or there is only one zone. */
export type ZoneShares = ReadonlyMap<string, number> | undefined;

export interface HintedEndpoint {
  readonly zone: string | undefined;
  /** The endpoint's current hint. */
  readonly hint: string | undefined;
}

export type ZoneHints =
  /** A zone for each endpoint. */
  | { readonly kind: 'hints'; readonly zones: readonly string[] }
  /** `why` is upstream's event message. */
  | { readonly kind: 'none'; readonly why: string };

export const ZONE_LABEL = 'topology.kubernetes.io/zone';
const CONTROL_PLANE_LABELS: readonly string[] = [
  'node-role.kubernetes.io/control-plane',
  'node-role.kubernetes.io/master',
];
const OVERLOAD_MAX = 0.2;

/** The deprecated annotation takes precedence, as upstream. */
export function isTopologyAware({ metadata }: Service): boolean {
  const { annotations = {} } = metadata ?? {};
  const mode =
    annotations['service.kubernetes.io/topology-aware-hints'] ?? annotations['service.kubernetes.io/topology-mode'];
  return mode === 'Auto' || mode === 'auto';
}

/** A node's zone and allocatable CPU; '' for unready and control plane nodes, which are not counted. */
export function zoneCapacity(node: Node | undefined): string {
  const { labels = {} } = node?.metadata ?? {};
  const isReady = node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
  if (isReady !== true || CONTROL_PLANE_LABELS.some((label) => label in labels)) {
    return '';
  }
  return `${labels[ZONE_LABEL] ?? ''} ${node?.status?.allocatable?.['cpu'] ?? '0'}`;
}

export function zoneShares(nodes: readonly Node[]): ZoneShares {
  const cpus = new Map<string, number>();
  for (const capacity of nodes.map(zoneCapacity).filter((text) => text !== '')) {
    const [zone = '', cpu = '0'] = capacity.split(' ');
    const amount = quantityToNumber(cpu);
    if (zone === '' || amount === 0) {
      return undefined;
    }
    cpus.set(zone, (cpus.get(zone) ?? 0) + amount);
  }
  const total = [...cpus.values()].reduce((sum, amount) => sum + amount, 0);
  return cpus.size < 2 ? undefined : new Map([...cpus].map(([zone, amount]) => [zone, amount / total]));
}

/** @param endpoints the ready endpoints */
export function zoneHints(endpoints: readonly HintedEndpoint[], shares: ZoneShares): ZoneHints {
  const none = (why: string): ZoneHints => ({ kind: 'none', why });
  if (shares === undefined) {
    return none('Insufficient Node information: allocatable CPU or zone not specified on one or more nodes');
  }
  const numbers = `(${endpoints.length} endpoints, ${shares.size} zones)`;
  if (shares.size > endpoints.length) {
    return none(`Insufficient number of endpoints ${numbers}`);
  }
  const minimums = new Map(
    [...shares].map(([zone, share]) => [zone, Math.ceil((share * endpoints.length) / (1 + OVERLOAD_MAX))]),
  );
  const spare = endpoints.length - [...minimums.values()].reduce((sum, count) => sum + count, 0);
  if (spare < 0) {
    const why = 'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold';
    return none(`${why} ${numbers}`);
  }
  const own = endpoints.flatMap(({ zone }) => zone ?? []);
  if (own.length < endpoints.length) {
    return none('One or more endpoints do not have a zone specified');
  }
  const known = endpoints.flatMap(({ hint }) => (hint !== undefined && shares.has(hint) ? [hint] : []));
  // Keep the current hints while every zone has its minimum: each change is sent to all nodes.
  const isEnough = [...minimums].every(([zone, count]) => known.filter((hint) => hint === zone).length >= count);
  if (known.length === endpoints.length && isEnough) {
    return { kind: 'hints', zones: known };
  }
  const wanted = new Map(
    [...shares].map(([zone, share]) => [zone, Math.max(share * endpoints.length, minimums.get(zone) ?? 0)]),
  );
  return { kind: 'hints', zones: redistribute(own, wanted) };
}

/**
 * Moves endpoints from the zone with the largest surplus to the one with the largest deficit, while both exceed half an
 * endpoint.
 */
function redistribute(own: readonly string[], wanted: ReadonlyMap<string, number>): readonly string[] {
  const zones = [...own];
  const surplus = new Map([...wanted].map(([zone, count]) => [zone, -count]));
  for (const zone of own) {
    surplus.set(zone, (surplus.get(zone) ?? 0) + 1);
  }
  for (;;) {
    const [[receiver, lack] = ['', 0], ...others] = [...surplus].sort(([, left], [, right]) => left - right);
    const [giver, excess] = others.at(-1) ?? ['', 0];
    if (Math.min(excess, -lack) < 0.5 || Math.max(excess, -lack) < 1) {
      return zones;
    }
    zones[zones.indexOf(giver)] = receiver;
    surplus.set(giver, excess - 1).set(receiver, lack + 1);
  }
}
