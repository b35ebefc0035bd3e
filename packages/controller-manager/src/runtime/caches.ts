import {
  type ApiObject,
  type ConfigMap,
  claimReferences,
  controllerOf,
  type EndpointSlice,
  type Node,
  type ObjectMeta,
  type PersistentVolume,
  type Pod,
  type Resource,
  resources,
  type Stored,
} from '@wherry/api';
import { type Informer, type InformerFactory, type InformerOptions, withoutManagedFields } from '@wherry/client';
import { omit } from '@wherry/formats';
import { claimsOf } from '../pods/claims.ts';
import { projectPod } from '../pods/projection.ts';

/** Index names. This one indexes objects by the uid of their controller. */
export const BY_CONTROLLER = 'controller';
export const BY_NAMESPACE = 'namespace';
/** Objects without a controller, by namespace. */
export const ORPHANS = 'orphans';
export const BY_NODE = 'node';
/** Pods by the `labelKey` of each of their labels. */
export const BY_LABEL = 'label';
export const BY_SERVICE = 'service';
/** Pods by the keys of the claims that they use, and volumes by the key in their claimRef. */
export const BY_CLAIM = 'claim';
/** Claims by their spec.volumeName. */
export const BY_VOLUME = 'volume';
/** CronJobs by the uids in their status.active. */
export const BY_ACTIVE_JOB = 'activeJob';
/** Pods by the keys of their ResourceClaims, and of their ResourceClaimTemplates. */
export const BY_RESOURCE_CLAIM = 'resourceClaim';
export const BY_TEMPLATE = 'template';
/** Pods with the Job tracking finalizer, by the key of their Job, or by namespace if they have none. */
export const BY_TRACKING_JOB = 'trackingJob';

export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';

const byController = (object: ApiObject): readonly string[] => {
  const uid = controllerOf(object.metadata)?.uid;
  return uid === undefined ? [] : [uid];
};
const byNamespace = ({ metadata }: Stored): readonly string[] => [metadata.namespace ?? ''];
const orphans = (object: Stored): readonly string[] =>
  controllerOf(object.metadata) === undefined ? byNamespace(object) : [];
const owned = { [BY_CONTROLLER]: byController, [ORPHANS]: orphans };

/**
 * One shared informer for each resource, created on first use (client-go's SharedInformerFactory). Caches hold
 * projections, so never update a cached Pod, Node, ConfigMap or Secret as a whole: patch it.
 */
export class Caches {
  readonly #factory: InformerFactory;
  readonly #informers = new Map<string, Informer<Stored>>();

  constructor(factory: InformerFactory) {
    this.#factory = factory;
  }

  get pods(): Informer<Stored<Pod>> {
    return this.of(resources.pods);
  }

  /** The informer of a built-in resource. `ServedResources` has those of custom resources. */
  of<T extends ApiObject>(resource: Resource<T>): Informer<Stored<T>> {
    const key = `${resource.group}/${resource.resource}`;
    const known = this.#informers.get(key);
    if (known !== undefined) {
      return known as Informer<Stored<T>>;
    }
    const options = CACHED[key] as unknown as InformerOptions<T> | undefined;
    const informer = this.#factory.informer(resource, options ?? { project: metadataOnly });
    this.#informers.set(key, informer);
    return informer;
  }
}

/** Projections and indexes of the resources whose content controllers read. Other resources keep only metadata. */
const CACHED: Readonly<Record<string, InformerOptions<never>>> = {
  ...cached(resources.pods, {
    project: projectPod,
    interned: true,
    incremental: true,
    indexers: {
      ...owned,
      [BY_NAMESPACE]: byNamespace,
      [BY_LABEL]: byLabel,
      [BY_NODE]: (pod) => (pod.spec?.nodeName ? [pod.spec.nodeName] : []),
      [BY_CLAIM]: (pod) => claimsOf(pod).map((claim) => `${pod.metadata.namespace ?? ''}/${claim}`),
      [BY_RESOURCE_CLAIM]: (pod) => claimReferences(pod).flatMap(({ key }) => key ?? []),
      [BY_TEMPLATE]: ({ metadata, spec }) =>
        (spec?.resourceClaims ?? []).flatMap(({ resourceClaimTemplateName: name }) =>
          name === undefined ? [] : `${metadata.namespace}/${name}`,
        ),
      [BY_TRACKING_JOB]: trackingJob,
    },
  }),
  ...cached(resources.nodes, { project: projectNode, interned: true }),
  ...cached(resources.namespaces, {}),
  ...cached(resources.services, { indexers: { [BY_NAMESPACE]: byNamespace } }),
  ...cached(resources.endpoints, {}),
  ...cached(resources.endpointslices, { indexers: { [BY_SERVICE]: byService } }),
  ...cached(resources.serviceaccounts, {}),
  ...cached(resources.resourcequotas, { indexers: { [BY_NAMESPACE]: byNamespace } }),
  ...cached(resources.persistentvolumeclaims, {
    indexers: { [BY_NAMESPACE]: byNamespace, [BY_VOLUME]: ({ spec }) => (spec?.volumeName ? [spec.volumeName] : []) },
  }),
  ...cached(resources.persistentvolumes, { indexers: { [BY_CLAIM]: claimRefKeys } }),
  ...cached(resources.storageclasses, {}),
  ...cached(resources.volumeattachments, { indexers: { [BY_NODE]: ({ spec }) => [spec.nodeName] } }),
  ...cached(resources.csidrivers, {}),
  ...cached(resources.resourceclaims, { indexers: { [BY_CONTROLLER]: byController } }),
  ...cached(resources.resourceclaimtemplates, {}),
  ...cached(resources.resourceslices, {}),
  ...cached(resources.devicetaintrules, {}),
  ...cached(resources.storageversionmigrations, {}),
  ...cached(resources.configmaps, {
    // Controllers read only kube-root-ca.crt and cluster-info.
    project: (map) => (isReadByControllers(map) ? map : metadataOnly(map)),
  }),
  ...cached(resources.replicasets, { indexers: owned }),
  ...cached(resources.replicationcontrollers, { indexers: { [BY_NAMESPACE]: byNamespace } }),
  ...cached(resources.deployments, {}),
  ...cached(resources.statefulsets, {}),
  ...cached(resources.daemonsets, { indexers: { [BY_NAMESPACE]: byNamespace } }),
  ...cached(resources.controllerrevisions, { indexers: owned }),
  ...cached(resources.jobs, { indexers: owned }),
  ...cached(resources.cronjobs, {
    indexers: { [BY_ACTIVE_JOB]: ({ status }) => (status?.active ?? []).flatMap(({ uid }) => uid ?? []) },
  }),
  ...cached(resources.leases, {
    project: (lease) => (lease.metadata.namespace === 'kube-node-lease' ? lease : metadataOnly(lease)),
  }),
  ...cached(resources.poddisruptionbudgets, { indexers: { [BY_NAMESPACE]: byNamespace } }),
  ...cached(resources.horizontalpodautoscalers, {}),
  ...cached(resources.clusterroles, {}),
  ...cached(resources.servicecidrs, {}),
  ...cached(resources.certificatesigningrequests, {}),
  ...cached(resources.validatingadmissionpolicies, {}),
  ...cached(resources.secrets, {
    // Keep secret data out of this process, except for the tokens that it manages.
    project: (secret) =>
      secret.type === 'bootstrap.kubernetes.io/token' || secret.type === 'kubernetes.io/service-account-token'
        ? secret
        : metadataOnly(secret),
  }),
};

function cached<T extends ApiObject>(
  resource: Resource<T>,
  options: InformerOptions<T>,
): Record<string, InformerOptions<never>> {
  return { [`${resource.group}/${resource.resource}`]: options as unknown as InformerOptions<never> };
}

function isReadByControllers({ metadata }: ConfigMap): boolean {
  const { namespace, name } = metadata ?? {};
  return name === 'kube-root-ca.crt' || (namespace === 'kube-public' && name === 'cluster-info');
}

export function metadataOnly<T extends ApiObject>({ metadata }: T): T {
  return withoutManagedFields({ metadata } as T);
}

function projectNode(node: Node): Node {
  if (node.status?.images === undefined) {
    return node;
  }
  return { ...node, status: omit(node.status, 'images') };
}

export function labelKey(namespace: string | undefined, [key, value]: readonly [string, string]): string {
  return `${namespace}/${key}=${value}`;
}

/** The versions of a pod and the pods of a template share their labels, so most calls repeat the last one. */
let lastLabelled: { readonly metadata: ObjectMeta; readonly keys: readonly string[] } = { metadata: {}, keys: [] };

function byLabel({ metadata }: Stored<Pod>): readonly string[] {
  const { labels, namespace } = metadata;
  if (labels !== lastLabelled.metadata.labels || namespace !== lastLabelled.metadata.namespace) {
    lastLabelled = { metadata, keys: Object.entries(labels ?? {}).map((label) => labelKey(namespace, label)) };
  }
  return lastLabelled.keys;
}

function byService({ metadata }: Stored<EndpointSlice>): readonly string[] {
  const service = metadata.labels?.['kubernetes.io/service-name'];
  return service === undefined ? [] : [`${metadata.namespace ?? ''}/${service}`];
}

/** The key of the claim that a volume is reserved for, if any. */
export function claimRefKeys({ spec }: PersistentVolume): readonly string[] {
  return spec?.claimRef === undefined ? [] : [`${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`];
}

function trackingJob(pod: Stored<Pod>): readonly string[] {
  const { finalizers, namespace = '' } = pod.metadata;
  if (finalizers?.includes(JOB_TRACKING_FINALIZER) !== true) {
    return [];
  }
  const controller = controllerOf(pod.metadata);
  return [controller?.kind === 'Job' ? `${namespace}/${controller.name}` : namespace];
}
