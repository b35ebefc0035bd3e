import type { IpFamily } from '@wherry/formats';

/** The controllers' settings; see flags.ts for the flags, units and defaults. */
export interface Options {
  /** One range, or one of each IP family with a comma between them; so is what follows. */
  readonly clusterCidr: string | undefined;
  readonly serviceCidr: string | undefined;
  readonly allocateNodeCidrs: boolean;
  readonly nodeMaskSizes: Readonly<Record<IpFamily, number>>;
  readonly nodeMonitorPeriodMs: number;
  readonly nodeMonitorGracePeriodMs: number;
  readonly nodeStartupGracePeriodMs: number;
  /** Nodes a second whose pods are evicted, per zone. */
  readonly nodeEvictionRate: number;
  readonly secondaryNodeEvictionRate: number;
  /** Share of unready nodes from which a zone counts as disrupted. */
  readonly unhealthyZoneThreshold: number;
  readonly largeClusterSizeThreshold: number;
  readonly terminatedPodGcThreshold: number;
  readonly rootCa: string | undefined;
  /** PEM. */
  readonly serviceAccountKey: string | undefined;
  readonly clusterSigning: { readonly cert: string; readonly key: string } | undefined;
  readonly clusterSigningDurationMs: number;
  readonly resourceQuotaSyncPeriodMs: number;
  /** Between seeing a namespace deleted and deleting its content: clients that delete it themselves finish first. */
  readonly namespaceDeletionDelayMs: number;
  readonly configureCloudRoutes: boolean;
  /** Addresses for Services of type LoadBalancer, which this host routes to nodes; none: no such provider here. */
  readonly loadBalancerCidrs: readonly string[];
  readonly autoscaling: Autoscaling;
  readonly concurrent: ConcurrentSyncs;
}

/** Upstream's --horizontal-pod-autoscaler-*. */
export interface Autoscaling {
  readonly syncPeriodMs: number;
  readonly downscaleStabilizationMs: number;
  readonly tolerance: number;
  readonly cpuInitializationMs: number;
  readonly initialReadinessDelayMs: number;
}

/** Workers of each controller. */
export interface ConcurrentSyncs {
  readonly deployment: number;
  readonly replicaSet: number;
  readonly replicationController: number;
  readonly statefulSet: number;
  readonly daemonSet: number;
  readonly job: number;
  readonly cronJob: number;
  readonly endpoint: number;
  readonly serviceEndpoint: number;
  readonly mirroringServiceEndpoint: number;
  readonly garbageCollector: number;
  readonly namespace: number;
  readonly ttlAfterFinished: number;
  readonly resourceQuota: number;
  readonly horizontalPodAutoscaler: number;
}
