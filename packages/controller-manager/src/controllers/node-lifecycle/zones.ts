import { type Node, zoneKeyOf } from '@wherry/api';

export type ZoneState = 'normal' | 'partial' | 'full';

/** The names of the states, as upstream logs them. */
export const zoneStateNames: Readonly<Record<ZoneState, string>> = {
  normal: 'Normal',
  partial: 'PartialDisruption',
  full: 'FullDisruption',
};

/** A zone needs more than this many unready nodes to count as partially disrupted. */
const UNREADY_MIN = 2;
const EXCLUDE_DISRUPTION = 'node.kubernetes.io/exclude-disruption';

export interface ZoneLimits {
  readonly nodeEvictionRate: number;
  readonly secondaryNodeEvictionRate: number;
  readonly unhealthyZoneThreshold: number;
  readonly largeClusterSizeThreshold: number;
}

interface ZoneCount {
  readonly all: number;
  readonly ready: number;
}

export interface Zones {
  readonly counts: ReadonlyMap<string, ZoneCount>;
  readonly states: ReadonlyMap<string, ZoneState>;
  /** Nodes per second that may be tainted NoExecute, by zone. */
  readonly rates: ReadonlyMap<string, number>;
  /** Every zone is down. A partitioned control plane is the likelier cause, so no pods are evicted. */
  readonly allDown: boolean;
}

/** Nodes with the label `node.kubernetes.io/exclude-disruption` count for no zone. */
export function assessZones(nodes: readonly Node[], isReady: (node: Node) => boolean, limits: ZoneLimits): Zones {
  const counts = new Map<string, ZoneCount>();
  const states = new Map<string, ZoneState>();
  const rates = new Map<string, number>();
  const counted = nodes.filter(({ metadata }) => metadata?.labels?.[EXCLUDE_DISRUPTION] === undefined);
  for (const [zone, members] of Map.groupBy(counted, zoneKeyOf)) {
    const ready = members.filter(isReady).length;
    counts.set(zone, { all: members.length, ready });
    const state = stateOf(ready, members.length, limits.unhealthyZoneThreshold);
    states.set(zone, state);
    rates.set(zone, rateOf(state, members.length, limits));
  }
  const allDown = states.size > 0 && [...states.values()].every((state) => state === 'full');
  return { counts, states, rates, allDown };
}

function stateOf(ready: number, size: number, threshold: number): ZoneState {
  if (ready === 0) {
    return 'full';
  }
  const unready = size - ready;
  return unready > UNREADY_MIN && unready / size >= threshold ? 'partial' : 'normal';
}

function rateOf(state: ZoneState, size: number, limits: ZoneLimits): number {
  if (state !== 'partial') {
    return limits.nodeEvictionRate;
  }
  return size > limits.largeClusterSizeThreshold ? limits.secondaryNodeEvictionRate : 0;
}
