// Generated from the source of Kubernetes v1.35.6 by `npm run generate`. Do not edit.
import type * as metaV1 from './meta-v1.ts';

export type BasicSchedulingPolicy = Readonly<Record<string, never>>;

export interface GangSchedulingPolicy {
  readonly minCount: number;
}

export interface PodGroup {
  readonly name: string;
  readonly policy: PodGroupPolicy;
}

export interface PodGroupPolicy {
  readonly basic?: BasicSchedulingPolicy;
  readonly gang?: GangSchedulingPolicy;
}

export interface TypedLocalObjectReference {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
}

export interface Workload {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: metaV1.ObjectMeta;
  readonly spec: WorkloadSpec;
}

export interface WorkloadList {
  readonly apiVersion?: string;
  readonly items: readonly Workload[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface WorkloadSpec {
  readonly controllerRef?: TypedLocalObjectReference;
  readonly podGroups: readonly PodGroup[];
}
