// Generated from the source of Kubernetes v1.37.3 by `npm run generate`. Do not edit.
import type * as metaV1 from './meta-v1.ts';

export interface DeviceTaint {
  readonly effect: string;
  readonly key: string;
  readonly timeAdded?: string;
  readonly value?: string;
}

export interface DeviceTaintRule {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: metaV1.ObjectMeta;
  readonly spec: DeviceTaintRuleSpec;
  readonly status?: DeviceTaintRuleStatus;
}

export interface DeviceTaintRuleList {
  readonly apiVersion?: string;
  readonly items: readonly DeviceTaintRule[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface DeviceTaintRuleSpec {
  readonly deviceSelector?: DeviceTaintSelector;
  readonly taint: DeviceTaint;
}

export interface DeviceTaintRuleStatus {
  readonly conditions?: readonly metaV1.Condition[];
}

export interface DeviceTaintSelector {
  readonly device?: string;
  readonly driver?: string;
  readonly pool?: string;
}

export interface PartitionTypeStatus {
  readonly allocatable: number;
  readonly attribute: string;
  readonly total: number;
  readonly type: string;
}

export interface PoolStatus {
  readonly allocatedDevices?: number;
  readonly availableDevices?: number;
  readonly driver: string;
  readonly generation: number;
  readonly nodeName?: string;
  readonly partitionSummary?: readonly PartitionTypeStatus[];
  readonly poolName: string;
  readonly resourceSliceCount?: number;
  readonly shareableSummary?: ShareableSummaryStatus;
  readonly totalDevices?: number;
  readonly unavailableDevices?: number;
  readonly validationError?: string;
}

export interface ResourcePoolStatusRequest {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata: metaV1.ObjectMeta;
  readonly spec: ResourcePoolStatusRequestSpec;
  readonly status?: ResourcePoolStatusRequestStatus;
}

export interface ResourcePoolStatusRequestList {
  readonly apiVersion?: string;
  readonly items: readonly ResourcePoolStatusRequest[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface ResourcePoolStatusRequestSpec {
  readonly defaultPartitionTypeAttribute?: string;
  readonly driver: string;
  readonly limit?: number;
  readonly poolName?: string;
}

export interface ResourcePoolStatusRequestStatus {
  readonly conditions?: readonly metaV1.Condition[];
  readonly poolCount: number;
  readonly pools?: readonly PoolStatus[];
}

export interface ShareableCapacityStatus {
  readonly available: string;
  readonly consumed: string;
  readonly name: string;
  readonly total: string;
}

export interface ShareableSummaryStatus {
  readonly capacity?: readonly ShareableCapacityStatus[];
  readonly fullyAvailableDevices: number;
  readonly partiallyAvailableDevices: number;
}
