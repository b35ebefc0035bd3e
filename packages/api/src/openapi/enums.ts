// Enum values that upstream's API server publishes but its checked-in OpenAPI document lacks. `kubectl explain` shows
// them.

/** Sorted values by type and field. Types with the same name in several groups or versions share an entry. */
const values: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  AppArmorProfile: { type: 'Localhost RuntimeDefault Unconfined' },
  Container: { imagePullPolicy: 'Always IfNotPresent Never', terminationMessagePolicy: 'FallbackToLogsOnError File' },
  ContainerPort: { protocol: 'SCTP TCP UDP' },
  CronJobSpec: { concurrencyPolicy: 'Allow Forbid Replace' },
  DaemonSetUpdateStrategy: { type: 'OnDelete RollingUpdate' },
  DeploymentStrategy: { type: 'Recreate RollingUpdate' },
  EndpointPort: { protocol: 'SCTP TCP UDP' },
  EndpointSlice: { addressType: 'FQDN IPv4 IPv6' },
  EphemeralContainer: {
    imagePullPolicy: 'Always IfNotPresent Never',
    terminationMessagePolicy: 'FallbackToLogsOnError File',
  },
  HTTPGetAction: { scheme: 'HTTP HTTPS' },
  HTTPIngressPath: { pathType: 'Exact ImplementationSpecific Prefix' },
  JobSpec: { completionMode: 'Indexed NonIndexed', podReplacementPolicy: 'Failed TerminatingOrFailed' },
  MutatingWebhook: {
    failurePolicy: 'Fail Ignore',
    matchPolicy: 'Equivalent Exact',
    reinvocationPolicy: 'IfNeeded Never',
    sideEffects: 'None NoneOnDryRun Some Unknown',
  },
  NamespaceStatus: { phase: 'Active Terminating' },
  NetworkPolicyPort: { protocol: 'SCTP TCP UDP' },
  NodeSelectorRequirement: { operator: 'DoesNotExist Exists Gt In Lt NotIn' },
  PersistentVolumeClaimSpec: { volumeMode: 'Block Filesystem' },
  PersistentVolumeClaimStatus: { phase: 'Bound Lost Pending' },
  PersistentVolumeSpec: { persistentVolumeReclaimPolicy: 'Delete Recycle Retain', volumeMode: 'Block Filesystem' },
  PersistentVolumeStatus: { phase: 'Available Bound Failed Pending Released' },
  PodFailurePolicyOnExitCodesRequirement: { operator: 'In NotIn' },
  PodFailurePolicyRule: { action: 'Count FailIndex FailJob Ignore' },
  PodSecurityContext: { fsGroupChangePolicy: 'Always OnRootMismatch' },
  PodSpec: {
    dnsPolicy: 'ClusterFirst ClusterFirstWithHostNet Default None',
    preemptionPolicy: 'Never PreemptLowerPriority',
    restartPolicy: 'Always Never OnFailure',
  },
  PodStatus: { phase: 'Failed Pending Running Succeeded Unknown', qosClass: 'BestEffort Burstable Guaranteed' },
  PortStatus: { protocol: 'SCTP TCP UDP' },
  PriorityClass: { preemptionPolicy: 'Never PreemptLowerPriority' },
  ScopedResourceSelectorRequirement: { operator: 'DoesNotExist Exists In NotIn' },
  SeccompProfile: { type: 'Localhost RuntimeDefault Unconfined' },
  SecurityContext: { procMount: 'Default Unmasked' },
  ServicePort: { protocol: 'SCTP TCP UDP' },
  ServiceSpec: {
    externalTrafficPolicy: 'Cluster Local',
    internalTrafficPolicy: 'Cluster Local',
    ipFamilyPolicy: 'PreferDualStack RequireDualStack SingleStack',
    sessionAffinity: 'ClientIP None',
    type: 'ClusterIP ExternalName LoadBalancer NodePort',
  },
  StatefulSetSpec: { podManagementPolicy: 'OrderedReady Parallel' },
  StatefulSetUpdateStrategy: { type: 'OnDelete RollingUpdate' },
  StorageClass: { reclaimPolicy: 'Delete Recycle Retain', volumeBindingMode: 'Immediate WaitForFirstConsumer' },
  Taint: { effect: 'NoExecute NoSchedule PreferNoSchedule' },
  Toleration: { effect: 'NoExecute NoSchedule PreferNoSchedule', operator: 'Equal Exists' },
  TopologySpreadConstraint: {
    nodeAffinityPolicy: 'Honor Ignore',
    nodeTaintsPolicy: 'Honor Ignore',
    whenUnsatisfiable: 'DoNotSchedule ScheduleAnyway',
  },
  ValidatingWebhook: {
    failurePolicy: 'Fail Ignore',
    matchPolicy: 'Equivalent Exact',
    sideEffects: 'None NoneOnDryRun Some Unknown',
  },
};

/** @param definition the full name, such as `io.k8s.api.core.v1.PodSpec` */
export function enumOf(definition: string, field: string): readonly string[] | undefined {
  return values[definition.slice(definition.lastIndexOf('.') + 1)]?.[field]?.split(' ');
}

/** Every `Type.field` that has values here. */
export function enumNames(): readonly string[] {
  return Object.entries(values).flatMap(([type, fields]) => Object.keys(fields).map((field) => `${type}.${field}`));
}
