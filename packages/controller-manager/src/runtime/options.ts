import type { IpFamily } from '@wherry/formats';

/** The controllers' settings; see flags.ts for the flags, units and defaults. */
export interface Options {
  /** One CIDR, or one of each IP family separated by a comma. `serviceCidr` has the same form. */
  readonly clusterCidr: string | undefined;
  readonly serviceCidr: string | undefined;
  readonly allocateNodeCidrs: boolean;
  readonly nodeMaskSizes: Readonly<Record<IpFamily, number>>;
  readonly nodeMonitorPeriodMs: number;
  readonly nodeMonitorGracePeriodMs: number;
  readonly nodeStartupGracePeriodMs: number;
  /** Nodes per second and zone whose pods are evicted. */
  readonly nodeEvictionRate: number;
  readonly secondaryNodeEvictionRate: number;
  /** The fraction of unready nodes at which a zone counts as partially disrupted. */
  readonly unhealthyZoneThreshold: number;
  readonly largeClusterSizeThreshold: number;
  readonly terminatedPodGcThreshold: number;
  readonly rootCa: string | undefined;
  /** The key as PEM. */
  readonly serviceAccountKey: string | undefined;
  /** The CA of each signer. It is replaced when its files change. */
  readonly clusterSigning: ReadonlyMap<string, { readonly cert: string; readonly key: string }> | undefined;
  readonly clusterSigningDurationMs: number;
  readonly resourceQuotaSyncPeriodMs: number;
  /**
   * Delay before the content of a deleted namespace is deleted, so that clients that delete it themselves finish first.
   */
  readonly namespaceDeletionDelayMs: number;
  readonly namespaceSyncPeriodMs: number;
  readonly claimBinderSyncPeriodMs: number;
  /** Whether a volume is detached from an unready node that has not unmounted it for six minutes. */
  readonly forcesDetachOnTimeout: boolean;
  readonly controllerStartIntervalMs: number;
  readonly clusterName: string;
  /** Where the local provider finds its machines; undefined disables its node controllers. */
  readonly localMachines: string | undefined;
  readonly configureCloudRoutes: boolean;
  /** CIDRs for Services of type LoadBalancer; empty disables the built-in provider. */
  readonly loadBalancerCidrs: readonly string[];
  /** The feature gate MaxUnavailableStatefulSet is on. */
  readonly hasMaxUnavailableStatefulSet: boolean;
  /** Upstream's --*-updates-batch-period. */
  readonly batchPeriodsMs: { readonly endpoints: number; readonly slices: number; readonly mirroredSlices: number };
  readonly autoscaling: Autoscaling;
  /** The number of workers by the name of each controller, where its descriptor states one. */
  readonly concurrent: Readonly<Record<string, number | undefined>>;
}

/** Upstream's --horizontal-pod-autoscaler-*. */
export interface Autoscaling {
  readonly syncPeriodMs: number;
  readonly downscaleStabilizationMs: number;
  readonly tolerance: number;
  readonly cpuInitializationMs: number;
  readonly initialReadinessDelayMs: number;
}
