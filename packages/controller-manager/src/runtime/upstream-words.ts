// What upstream calls each controller's work queue, and how it logs a failed sync. Dashboards and runbooks quote both.
// Upstream: processNextWorkItem or handleErr of each controller in pkg/controller.

import { splitKey } from '@wherry/api';
import { inGoWording, type Logger, levelOfFailure } from '@wherry/daemon';
import { describeError } from '@wherry/formats';

interface Words {
  /** The label `name` of the `workqueue_*` metrics. */
  readonly queue?: string;
  /** @default 'Unhandled Error' */
  readonly message?: string;
  /** The words before the error. */
  readonly prefix?: (key: string) => string;
  /** The message when a key has had its last retry. */
  readonly dropped?: string;
}

const failedWith = (key: string): string => `${key} failed with : `;
const syncFailedWith = (key: string): string => `Sync ${key} failed with : `;
const ofReplicas = (key: string): string => `sync "${key}" failed with `;

/** By the name that a `Controller` has here. */
const words: Readonly<Record<string, Words>> = {
  'bootstrap-signer-controller': { queue: 'bootstrap_signer_queue' },
  'certificatesigningrequest-approving-controller': { queue: 'certificate', prefix: syncFailedWith },
  'certificatesigningrequest-signing-controller': { queue: 'certificate', prefix: syncFailedWith },
  'clusterrole-aggregation-controller': { queue: 'ClusterRoleAggregator', prefix: failedWith },
  'cronjob-controller': { queue: 'cronjob', prefix: (key) => `error syncing CronJobController ${key}, requeuing: ` },
  'daemonset-controller': { queue: 'daemonset', prefix: failedWith },
  'deployment-controller': {
    queue: 'deployment',
    message: 'Error syncing deployment',
    dropped: 'Dropping deployment out of the queue',
  },
  discovery: { message: 'failed to discover preferred resources' },
  'disruption-controller': { queue: 'disruption', message: 'Error syncing PodDisruptionBudget, requeuing' },
  'endpoints-controller': {
    queue: 'endpoint',
    message: 'Error syncing endpoints, retrying',
    dropped: 'Dropping service out of the queue',
  },
  'endpointslice-controller': {
    queue: 'endpoint_slice',
    message: 'Error syncing endpoint slices for service, retrying',
    dropped: 'Retry budget exceeded, dropping service out of the queue',
  },
  'endpointslice-mirroring-controller': {
    queue: 'endpoint_slice_mirroring',
    message: 'Error mirroring EndpointSlices for Endpoints, retrying',
    dropped: 'Retry budget exceeded, dropping Endpoints out of the queue',
  },
  'ephemeral-volume-controller': { queue: 'ephemeral_volume', prefix: (key) => `${key} failed with: ` },
  'garbage-collector': {
    queue: 'garbage_collector_attempt_to_delete',
    prefix: (item) => `error syncing item ${item}: `,
  },
  'garbage-collector-orphaning': {
    queue: 'garbage_collector_attempt_to_orphan',
    prefix: (item) => `orphanDependents for ${item} failed with `,
  },
  'horizontal-pod-autoscaler-controller': { queue: 'horizontalpodautoscaler' },
  'job-controller': { queue: 'job', prefix: () => 'syncing job: ' },
  'namespace-controller': { queue: 'namespace', message: 'Deletion of namespace failed' },
  'node-ipam-controller': { queue: 'cidrallocator_node', message: 'Error processing node work item' },
  'node-lifecycle-controller': { queue: 'node_lifecycle_controller', message: 'Error updating node' },
  'persistentvolume-binder-controller': { queue: 'claims', message: 'Could not sync claim' },
  'persistentvolume-expander-controller': { queue: 'volume_expand', prefix: failedWith },
  'persistentvolume-protection-controller': { queue: 'pvprotection', prefix: (key) => `PV ${failedWith(key)}` },
  'persistentvolumeclaim-protection-controller': {
    queue: 'pvcprotection',
    // Upstream puts the name first.
    prefix: (key) => `PVC ${splitKey(key).name}/${splitKey(key).namespace} failed with: `,
  },
  'replicaset-controller': { queue: 'replicaset', prefix: ofReplicas },
  'replicationcontroller-controller': { queue: 'replicationmanager', prefix: ofReplicas },
  'resourceclaim-controller': { queue: 'resource_claim', message: 'Work item failed' },
  'resourcequota-controller': { queue: 'resourcequota_primary', message: 'Error processing resource quota work item' },
  'root-ca-certificate-publisher': { queue: 'root_ca_cert_publisher', prefix: (key) => `syncing "${key}" failed: ` },
  'service-cidr-controller': {
    queue: 'ipaddresses',
    message: 'Error syncing ServiceCIDR, retrying',
    dropped: 'Dropping ServiceCIDR out of the queue',
  },
  'serviceaccount-controller': { queue: 'serviceaccount', message: 'Service account work item failed' },
  'serviceaccount-token-controller': {
    queue: 'serviceaccount_tokens_service',
    message: 'Populating serviceaccount token',
  },
  'stale-pod-disruption': {
    queue: 'stale_pod_disruption',
    prefix: (key) => `error syncing Pod ${key} to clear DisruptionTarget condition, requeueing: `,
  },
  'statefulset-controller': { queue: 'statefulset', message: 'Error syncing StatefulSet, requeuing' },
  'taint-eviction-controller': { queue: 'noexec_taint_pod', message: 'TaintEvictionController: timed worker failed' },
  'token-cleaner-controller': { queue: 'token_cleaner', prefix: syncFailedWith },
  'ttl-after-finished-controller': {
    queue: 'ttl_jobs_to_delete',
    prefix: (key) => `error cleaning up Job ${key}, will retry: `,
  },
  'ttl-controller': { queue: 'ttlcontroller' },
  'validatingadmissionpolicy-status-controller': { queue: 'validatingadmissionpolicy-status' },
};

/** For the controllers that sync several kinds of keys. Such a key begins with its kind and a space. */
const wordsOfKinds: Readonly<Record<string, Words>> = {
  'persistentvolume-binder-controller volume': { message: 'Could not sync volume' },
  'pod-garbage-collector orphaned': { message: 'Failed to delete orphaned pod' },
  'pod-garbage-collector out-of-service': { message: 'Failed to delete terminating pod on out-of-service node' },
  'pod-garbage-collector terminated': { message: 'Failed to delete terminated pod' },
  'pod-garbage-collector unscheduled': { message: 'Failed to delete unscheduled terminating pod' },
};

export const queueNameOf = (controller: string): string => words[controller]?.queue ?? controller;

export function logFailedSync(logger: Logger, controller: string, key: string, error: unknown): void {
  const found = wordsOfKinds[`${controller} ${key.split(' ', 1)[0]}`] ?? words[controller];
  const isBug = levelOfFailure(error) === 'error';
  // A bug keeps its stack trace.
  const err = isBug ? error : (found?.prefix?.(key) ?? '') + inGoWording(describeError(error));
  logger.warn({ controller, key, err }, found?.message ?? 'Unhandled Error');
}

export function logDroppedKey(logger: Logger, controller: string, key: string, error: unknown): void {
  logger.warn({ controller, key, err: error }, words[controller]?.dropped ?? 'retried several times');
}
