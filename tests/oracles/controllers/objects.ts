/** An API object, with the fields that the oracle reads. */
export interface Item {
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly generateName?: string;
    readonly uid?: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
    readonly deletionGracePeriodSeconds?: number;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly [field: string]: unknown;
  };
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly status?: Readonly<Record<string, unknown>>;
  readonly [field: string]: unknown;
}

type Row = readonly [apiVersion: string, plural: string, scope?: 'cluster'];

/** The kinds that scenarios write and that are compared. */
export const kinds: Readonly<Record<string, Row>> = {
  Namespace: ['v1', 'namespaces', 'cluster'],
  Node: ['v1', 'nodes', 'cluster'],
  PersistentVolume: ['v1', 'persistentvolumes', 'cluster'],
  Pod: ['v1', 'pods'],
  Event: ['v1', 'events'],
  Service: ['v1', 'services'],
  Endpoints: ['v1', 'endpoints'],
  ConfigMap: ['v1', 'configmaps'],
  Secret: ['v1', 'secrets'],
  ServiceAccount: ['v1', 'serviceaccounts'],
  ResourceQuota: ['v1', 'resourcequotas'],
  PersistentVolumeClaim: ['v1', 'persistentvolumeclaims'],
  ReplicationController: ['v1', 'replicationcontrollers'],
  Deployment: ['apps/v1', 'deployments'],
  ReplicaSet: ['apps/v1', 'replicasets'],
  StatefulSet: ['apps/v1', 'statefulsets'],
  DaemonSet: ['apps/v1', 'daemonsets'],
  ControllerRevision: ['apps/v1', 'controllerrevisions'],
  Job: ['batch/v1', 'jobs'],
  CronJob: ['batch/v1', 'cronjobs'],
  HorizontalPodAutoscaler: ['autoscaling/v2', 'horizontalpodautoscalers'],
  PodDisruptionBudget: ['policy/v1', 'poddisruptionbudgets'],
  EndpointSlice: ['discovery.k8s.io/v1', 'endpointslices'],
  ClusterRole: ['rbac.authorization.k8s.io/v1', 'clusterroles', 'cluster'],
  CertificateSigningRequest: ['certificates.k8s.io/v1', 'certificatesigningrequests', 'cluster'],
  ServiceCIDR: ['networking.k8s.io/v1', 'servicecidrs', 'cluster'],
  ValidatingAdmissionPolicy: ['admissionregistration.k8s.io/v1', 'validatingadmissionpolicies', 'cluster'],
  PriorityClass: ['scheduling.k8s.io/v1', 'priorityclasses', 'cluster'],
  StorageClass: ['storage.k8s.io/v1', 'storageclasses', 'cluster'],
  CSINode: ['storage.k8s.io/v1', 'csinodes', 'cluster'],
  CSIDriver: ['storage.k8s.io/v1', 'csidrivers', 'cluster'],
  DeviceClass: ['resource.k8s.io/v1', 'deviceclasses', 'cluster'],
  DeviceTaintRule: ['resource.k8s.io/v1', 'devicetaintrules', 'cluster'],
  ResourceSlice: ['resource.k8s.io/v1', 'resourceslices', 'cluster'],
  ResourceClaim: ['resource.k8s.io/v1', 'resourceclaims'],
  ResourceClaimTemplate: ['resource.k8s.io/v1', 'resourceclaimtemplates'],
  VolumeAttachment: ['storage.k8s.io/v1', 'volumeattachments', 'cluster'],
};

export function rowOf(kind: string): Row {
  const row = kinds[kind];
  if (row === undefined) {
    throw new Error(`Add ${kind} to the kinds of objects.ts`);
  }
  return row;
}

/** The path of a collection; without a namespace, of all namespaces. */
export function pathOf(kind: string, namespace?: string): string {
  const [apiVersion, plural, scope] = rowOf(kind);
  const within = scope === 'cluster' || namespace === undefined ? '' : `/namespaces/${namespace}`;
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${within}/${plural}`;
}

/** The value at a dotted path. */
export function at<T = unknown>(value: unknown, path: string): T | undefined {
  return path.split('.').reduce((inner, name) => (inner as Record<string, unknown> | undefined)?.[name], value) as T;
}

/** Label of an object in a system namespace: the scenario that it belongs to. */
export const SCENARIO = 'oracle/scenario';

/** A scenario has the namespace of its name, cluster-scoped objects named `<scenario>.<anything>`, and those it labels. */
export function scenarioOf(item: Item): string {
  const labelled = item.metadata.labels?.[SCENARIO];
  if (labelled !== undefined) {
    return labelled;
  }
  const { name, namespace } = item.kind === 'Event' ? (item['involvedObject'] as Item['metadata']) : item.metadata;
  return namespace ?? (at<string>(item, 'spec.source.persistentVolumeName') ?? name).replace(/\..*/, '');
}

/** Whether its name ends in a random suffix. */
export function isGenerated({ kind, metadata }: Item): boolean {
  // Upstream's mirroring controller drops generateName when it updates a slice.
  if (kind === 'EndpointSlice' && /-[b-z2-9]{5}$/.test(metadata.name)) {
    return true;
  }
  return metadata.generateName !== undefined && metadata.labels?.['statefulset.kubernetes.io/pod-name'] === undefined;
}
