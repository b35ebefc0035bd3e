import type {
  Affinity,
  Container,
  ContainerStatus,
  ObjectMeta,
  Pod,
  PodAffinity,
  PodSpec,
  PodStatus,
  Volume,
} from '@wherry/api';
import { omit, pick, withoutUndefined } from '@wherry/formats';

/** The annotations that controllers read. Others can be large and are dropped. */
const KEPT_ANNOTATIONS: readonly string[] = [
  'controller.kubernetes.io/pod-deletion-cost',
  'batch.kubernetes.io/job-completion-index',
  'batch.kubernetes.io/job-index-failure-count',
  'batch.kubernetes.io/job-index-ignored-failure-count',
];

/** Keeps only the pod fields that controllers read, to save cache memory. */
export function projectPod({ metadata, spec, status }: Pod): Pod {
  return withoutUndefined({
    metadata: metadata && projectMetadata(metadata),
    spec: spec && projectSpec(spec),
    status: status && projectStatus(status),
  });
}

function projectMetadata(metadata: ObjectMeta): ObjectMeta {
  const annotations = pick(metadata.annotations ?? {}, ...KEPT_ANNOTATIONS);
  const kept = omit(metadata, 'annotations', 'generateName');
  return Object.keys(annotations).length === 0 ? kept : Object.assign(kept, { annotations });
}

function projectSpec(spec: PodSpec): PodSpec {
  return withoutUndefined({
    containers: spec.containers.map(projectContainer),
    nodeName: spec.nodeName,
    restartPolicy: spec.restartPolicy,
    tolerations: spec.tolerations,
    volumes: spec.volumes?.flatMap(projectVolume),
    initContainers: spec.initContainers?.map(projectContainer),
    hostname: spec.hostname,
    subdomain: spec.subdomain,
    resourceClaims: spec.resourceClaims,
    hostNetwork: spec.hostNetwork || undefined,
    affinity: spec.affinity && projectAffinity(spec.affinity),
    // Quota evaluation reads these.
    resources: spec.resources,
    overhead: spec.overhead,
    activeDeadlineSeconds: spec.activeDeadlineSeconds,
    priorityClassName: spec.priorityClassName,
  });
}

function projectVolume({ name, persistentVolumeClaim, ephemeral }: Volume): readonly Volume[] {
  if (persistentVolumeClaim !== undefined) {
    return [{ name, persistentVolumeClaim }];
  }
  return ephemeral === undefined ? [] : [{ name, ephemeral: {} }];
}

/** Keeps node affinity, and only the cross-namespace terms of inter-pod affinity, which a quota scope can match. */
function projectAffinity({ nodeAffinity, podAffinity, podAntiAffinity }: Affinity): Affinity {
  return {
    ...(nodeAffinity !== undefined && { nodeAffinity }),
    ...(podAffinity !== undefined && { podAffinity: projectPodAffinity(podAffinity) }),
    ...(podAntiAffinity !== undefined && { podAntiAffinity: projectPodAffinity(podAntiAffinity) }),
  };
}

function projectPodAffinity(affinity: PodAffinity): PodAffinity {
  const terms = [
    ...(affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ].filter(({ namespaces, namespaceSelector }) => (namespaces ?? []).length > 0 || namespaceSelector !== undefined);
  return terms.length === 0 ? {} : { requiredDuringSchedulingIgnoredDuringExecution: terms };
}

function projectContainer({ name, ports, restartPolicy, resources }: Container): Container {
  const hasResources = resources?.requests !== undefined || resources?.limits !== undefined;
  return withoutUndefined({ name, ports, restartPolicy, resources: hasResources ? resources : undefined });
}

function projectStatus(status: PodStatus): PodStatus {
  const { qosClass, phase, reason, conditions, podIP, podIPs, hostIP, startTime, resourceClaimStatuses } = status;
  return withoutUndefined({
    qosClass,
    phase,
    reason,
    conditions,
    podIP,
    podIPs,
    hostIP,
    startTime,
    resourceClaimStatuses,
    containerStatuses: status.containerStatuses?.map(projectContainerStatus),
    initContainerStatuses: status.initContainerStatuses?.map(projectContainerStatus),
    ephemeralContainerStatuses: status.ephemeralContainerStatuses?.map(projectContainerStatus),
  });
}

function projectContainerStatus(status: ContainerStatus): ContainerStatus {
  const { name, ready, restartCount, state } = status;
  // Quota evaluation reads the resources.
  const kept = {
    name,
    ready,
    restartCount,
    image: '',
    imageID: '',
    ...pick(status, 'resources', 'allocatedResources'),
  };
  if (state?.waiting !== undefined) {
    return { ...kept, state: { waiting: {} } };
  }
  return state?.terminated === undefined ? kept : { ...kept, state: { terminated: state.terminated } };
}
