// Generated from the source of Kubernetes v1.37.3 by `npm run generate`. Do not edit.
import type * as metaV1 from './meta-v1.ts';

export interface Eviction {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: metaV1.ObjectMeta;
  readonly spec: EvictionSpec;
  readonly status?: EvictionStatus;
}

export interface EvictionList {
  readonly apiVersion?: string;
  readonly items: readonly Eviction[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface EvictionPodReference {
  readonly name: string;
  readonly uid: string;
}

export interface EvictionRequest {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: metaV1.ObjectMeta;
  readonly spec: EvictionRequestSpec;
  readonly status?: EvictionRequestStatus;
}

export interface EvictionRequestList {
  readonly apiVersion?: string;
  readonly items: readonly EvictionRequest[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface EvictionRequestPodReference {
  readonly name: string;
  readonly uid: string;
}

export interface EvictionRequestSpec {
  readonly intent: string;
  readonly requester: string;
  readonly target: EvictionRequestTarget;
}

export interface EvictionRequestStatus {
  readonly conditions?: readonly metaV1.Condition[];
  readonly observedGeneration?: number;
}

export interface EvictionRequestTarget {
  readonly pod?: EvictionRequestPodReference;
}

export interface EvictionSpec {
  readonly target: EvictionTarget;
}

export interface EvictionStatus {
  readonly conditions?: readonly metaV1.Condition[];
  readonly observedGeneration?: number;
  readonly requesters?: readonly Requester[];
  readonly responders?: readonly ResponderStatus[];
  readonly targetResponders?: readonly TargetResponder[];
}

export interface EvictionTarget {
  readonly pod?: EvictionPodReference;
}

export interface Requester {
  readonly intent: string;
  readonly name: string;
}

export interface ResponderStatus {
  readonly completionTime?: string;
  readonly expectedCompletionTime?: string;
  readonly heartbeatTime?: string;
  readonly message?: string;
  readonly name: string;
  readonly startTime?: string;
}

export interface TargetResponder {
  readonly name: string;
  readonly priority: number;
  readonly state: string;
}
