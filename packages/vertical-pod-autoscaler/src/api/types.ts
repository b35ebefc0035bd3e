// The types of autoscaling.k8s.io/v1 that this package reads or writes.
import type { ApiObject, Resource } from '@wherry/api';

export const GROUP = 'autoscaling.k8s.io';

/** Amounts by resource. Users may write plain numbers. */
export type Quantities = Readonly<Record<string, string | number>>;

export type UpdateMode = 'Off' | 'Initial' | 'Recreate' | 'Auto' | 'InPlaceOrRecreate';

export interface ContainerPolicy {
  /** `*` applies to all containers that have no policy of their own. */
  readonly containerName?: string;
  readonly mode?: 'Auto' | 'Off';
  readonly minAllowed?: Quantities;
  readonly maxAllowed?: Quantities;
  readonly controlledResources?: readonly string[];
  readonly controlledValues?: 'RequestsAndLimits' | 'RequestsOnly';
}

export interface EvictionRequirement {
  readonly resources: readonly string[];
  readonly changeRequirement: 'TargetHigherThanRequests' | 'TargetLowerThanRequests';
}

export interface ContainerRecommendation {
  readonly containerName: string;
  readonly target: Quantities;
  readonly lowerBound?: Quantities;
  readonly upperBound?: Quantities;
  /** The target before the resource policy is applied. */
  readonly uncappedTarget?: Quantities;
}

export interface AutoscalerCondition {
  readonly type: 'RecommendationProvided' | 'NoPodsMatched' | 'ConfigUnsupported';
  readonly status: 'True' | 'False';
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

export interface AutoscalerStatus {
  readonly recommendation?: { readonly containerRecommendations?: readonly ContainerRecommendation[] };
  readonly conditions?: readonly AutoscalerCondition[];
}

export interface VerticalPodAutoscaler extends ApiObject {
  readonly spec?: {
    readonly targetRef?: { readonly apiVersion?: string; readonly kind: string; readonly name: string };
    readonly updatePolicy?: {
      readonly updateMode?: UpdateMode;
      readonly minReplicas?: number;
      readonly evictionRequirements?: readonly EvictionRequirement[];
    };
    readonly resourcePolicy?: { readonly containerPolicies?: readonly ContainerPolicy[] };
    readonly recommenders?: readonly { readonly name: string }[];
  };
  readonly status?: AutoscalerStatus;
}

export interface HistogramCheckpoint {
  readonly referenceTimestamp?: string | null;
  /** Integers up to 10,000, by bucket index; only their ratios matter. */
  readonly bucketWeights?: Readonly<Record<string, number>>;
  readonly totalWeight?: number;
}

export interface CheckpointStatus {
  readonly lastUpdateTime?: string | null;
  readonly version?: string;
  readonly cpuHistogram?: HistogramCheckpoint;
  readonly memoryHistogram?: HistogramCheckpoint;
  readonly firstSampleStart?: string | null;
  readonly lastSampleStart?: string | null;
  readonly totalSamplesCount?: number;
}

/** The saved usage history of one container name of one autoscaler. */
export interface Checkpoint extends ApiObject {
  readonly spec?: { readonly vpaObjectName?: string; readonly containerName?: string };
  readonly status?: CheckpointStatus;
}

const VERSION = 'v1';
export const autoscalers: Resource<VerticalPodAutoscaler> = {
  group: GROUP,
  version: VERSION,
  resource: 'verticalpodautoscalers',
  kind: 'VerticalPodAutoscaler',
  namespaced: true,
};
export const checkpoints: Resource<Checkpoint> = {
  group: GROUP,
  version: VERSION,
  resource: 'verticalpodautoscalercheckpoints',
  kind: 'VerticalPodAutoscalerCheckpoint',
  namespaced: true,
};
