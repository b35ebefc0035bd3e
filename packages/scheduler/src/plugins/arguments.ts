import type { NodeAffinity, TopologySpreadConstraint } from '@wherry/api';

/** A resource and its weight in scoring. */
export interface ResourceWeight {
  readonly name: string;
  /** @default 1 */
  readonly weight?: number;
}

/** A point of the scoring function: the score (0…10) at a utilization (0…100 %). */
export interface UtilizationPoint {
  readonly utilization: number;
  readonly score: number;
}

export interface ScoringStrategy {
  /** @default 'LeastAllocated' */
  readonly type?: 'LeastAllocated' | 'MostAllocated' | 'RequestedToCapacityRatio';
  /** @default cpu and memory, with equal weights */
  readonly resources?: readonly ResourceWeight[];
  readonly requestedToCapacityRatio?: { readonly shape: readonly UtilizationPoint[] };
}

/** Arguments of upstream's plugins, by their names in `pluginConfig`. */
export interface PluginArguments {
  readonly DefaultPreemption: {
    readonly minCandidateNodesPercentage?: number;
    readonly minCandidateNodesAbsolute?: number;
  };
  readonly DynamicResources: {
    /**
     * Limits the search on one node, at 20 steps for each millisecond; 0 lifts that limit.
     * @default '10s'
     */
    readonly filterTimeout?: string;
  };
  readonly InterPodAffinity: {
    /**
     * The score weight of an existing pod's required affinity term.
     * @default 1
     */
    readonly hardPodAffinityWeight?: number;
    /**
     * Skip scoring for pods that have no preferred terms of their own.
     * @default false
     */
    readonly ignorePreferredTermsOfExistingPods?: boolean;
  };
  readonly NodeAffinity: {
    /** Applies to every pod of the profile, in addition to the pod's own affinity. */
    readonly addedAffinity?: NodeAffinity;
  };
  readonly NodeResourcesFit: {
    readonly ignoredResources?: readonly string[];
    /** `example.com` stands for all `example.com/…`. */
    readonly ignoredResourceGroups?: readonly string[];
    readonly scoringStrategy?: ScoringStrategy;
  };
  readonly NodeResourcesBalancedAllocation: { readonly resources?: readonly ResourceWeight[] };
  readonly PodTopologySpread: {
    readonly defaultConstraints?: readonly TopologySpreadConstraint[];
    /** @default 'System', which uses upstream's built-in constraints */
    readonly defaultingType?: 'System' | 'List';
  };
  readonly VolumeBinding: {
    /** @default 600 */
    readonly bindTimeoutSeconds?: number;
  };
}
