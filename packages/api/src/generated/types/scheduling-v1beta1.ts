// Generated from the source of Kubernetes v1.37.3 by `npm run generate`. Do not edit.
import type * as metaV1 from './meta-v1.ts';

export type AllCompositeDisruptionMode = Readonly<Record<string, never>>;

export type AllDisruptionMode = Readonly<Record<string, never>>;

export type BasicSchedulingPolicy = Readonly<Record<string, never>>;

export type CompositeBasicSchedulingPolicy = Readonly<Record<string, never>>;

export interface CompositeDisruptionMode {
  readonly all?: AllCompositeDisruptionMode;
  readonly single?: SingleCompositeDisruptionMode;
}

export interface CompositeGangSchedulingPolicy {
  readonly minGroupCount: number;
}

export interface CompositePodGroupSchedulingConstraints {
  readonly topology?: readonly TopologyConstraint[];
}

export interface CompositePodGroupSchedulingPolicy {
  readonly basic?: CompositeBasicSchedulingPolicy;
  readonly gang?: CompositeGangSchedulingPolicy;
}

export interface CompositePodGroupTemplate {
  readonly compositePodGroupTemplates?: readonly CompositePodGroupTemplate[];
  readonly disruptionMode?: CompositeDisruptionMode;
  readonly name: string;
  readonly podGroupTemplates?: readonly PodGroupTemplate[];
  readonly preemptionPolicy?: string;
  readonly priority?: number;
  readonly priorityClassName?: string;
  readonly schedulingConstraints?: CompositePodGroupSchedulingConstraints;
  readonly schedulingPolicy: CompositePodGroupSchedulingPolicy;
}

export interface DisruptionMode {
  readonly all?: AllDisruptionMode;
  readonly single?: SingleDisruptionMode;
}

export interface GangSchedulingPolicy {
  readonly minCount: number;
}

export interface PodGroup {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: metaV1.ObjectMeta;
  readonly spec: PodGroupSpec;
  readonly status?: PodGroupStatus;
}

export interface PodGroupList {
  readonly apiVersion?: string;
  readonly items: readonly PodGroup[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface PodGroupResourceClaim {
  readonly name: string;
  readonly resourceClaimName?: string;
  readonly resourceClaimTemplateName?: string;
}

export interface PodGroupResourceClaimStatus {
  readonly name: string;
  readonly resourceClaimName?: string;
}

export interface PodGroupSchedulingConstraints {
  readonly topology?: readonly TopologyConstraint[];
}

export interface PodGroupSchedulingPolicy {
  readonly basic?: BasicSchedulingPolicy;
  readonly gang?: GangSchedulingPolicy;
}

export interface PodGroupSpec {
  readonly disruptionMode?: DisruptionMode;
  readonly parentCompositePodGroupName?: string;
  readonly preemptionPolicy?: string;
  readonly priority?: number;
  readonly priorityClassName?: string;
  readonly resourceClaims?: readonly PodGroupResourceClaim[];
  readonly schedulingConstraints?: PodGroupSchedulingConstraints;
  readonly schedulingPolicy: PodGroupSchedulingPolicy;
  readonly workloadRef?: WorkloadReference;
}

export interface PodGroupStatus {
  readonly conditions?: readonly metaV1.Condition[];
  readonly resourceClaimStatuses?: readonly PodGroupResourceClaimStatus[];
}

export interface PodGroupTemplate {
  readonly disruptionMode?: DisruptionMode;
  readonly name: string;
  readonly preemptionPolicy?: string;
  readonly priority?: number;
  readonly priorityClassName?: string;
  readonly resourceClaims?: readonly PodGroupResourceClaim[];
  readonly schedulingConstraints?: PodGroupSchedulingConstraints;
  readonly schedulingPolicy: PodGroupSchedulingPolicy;
}

export type SingleCompositeDisruptionMode = Readonly<Record<string, never>>;

export type SingleDisruptionMode = Readonly<Record<string, never>>;

export interface TopologyConstraint {
  readonly key: string;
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

export interface WorkloadReference {
  readonly templateName: string;
  readonly workloadName: string;
}

export interface WorkloadSpec {
  readonly compositePodGroupTemplates?: readonly CompositePodGroupTemplate[];
  readonly controllerRef?: TypedLocalObjectReference;
  readonly podGroupTemplates?: readonly PodGroupTemplate[];
}
