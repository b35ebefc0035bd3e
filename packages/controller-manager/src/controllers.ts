// Upstream: NewControllerDescriptors in cmd/kube-controller-manager/app/controller_descriptor.go.
import { splitKey } from '@wherry/api';
import { type Gated, isGateOn } from '@wherry/formats';
import * as waits from './controller-waits.ts';
import { startAdmissionPolicyStatus } from './controllers/admission-policy-status/controller.ts';
import { startAttachDetach } from './controllers/attach-detach/controller.ts';
import { startBootstrapSigner, startTokenCleaner } from './controllers/bootstrap-tokens/controller.ts';
import {
  startCertificateApproving,
  startCertificateCleaning,
  startCertificateSigning,
} from './controllers/certificates/controller.ts';
import { startCloudNodeLifecycle, startCloudNodes } from './controllers/cloud-node/controller.ts';
import { startClusterRoleAggregation } from './controllers/cluster-role-aggregation/controller.ts';
import { startCronJobs } from './controllers/cron-job/controller.ts';
import { startDaemonSets } from './controllers/daemon-set/controller.ts';
import { startDeployments } from './controllers/deployment/controller.ts';
import { startDeviceTaintEviction } from './controllers/device-taint-eviction/controller.ts';
import { startDisruption } from './controllers/disruption/controller.ts';
import { startEndpointSlices } from './controllers/endpoint-slice/controller.ts';
import { startEndpointSliceMirroring } from './controllers/endpoint-slice-mirroring/controller.ts';
import { startEndpoints } from './controllers/endpoints/controller.ts';
import { startEphemeralVolumes } from './controllers/ephemeral-volume/controller.ts';
import { startGarbageCollector } from './controllers/garbage-collector/controller.ts';
import { startHorizontalPodAutoscalers } from './controllers/horizontal-pod-autoscaler/controller.ts';
import { startJobs } from './controllers/job/controller.ts';
import { startNamespaces } from './controllers/namespace/controller.ts';
import { startNodeIpam } from './controllers/node-ipam/controller.ts';
import { startNodeLifecycle } from './controllers/node-lifecycle/controller.ts';
import { startNodeRoutes } from './controllers/node-route/controller.ts';
import { startNodeTtl } from './controllers/node-ttl/controller.ts';
import { startPodCertificateCleaning } from './controllers/pod-certificate-cleaner/controller.ts';
import { startPodGc } from './controllers/pod-gc/controller.ts';
import { startPvBinder } from './controllers/pv-binder/controller.ts';
import { startPvExpander } from './controllers/pv-expander/controller.ts';
import { startPvProtection } from './controllers/pv-protection/controller.ts';
import { startPvcProtection } from './controllers/pvc-protection/controller.ts';
import { startReplicaSets } from './controllers/replica-set/controller.ts';
import { startReplicationControllers } from './controllers/replication-controller/controller.ts';
import { startResourceClaims } from './controllers/resource-claim/controller.ts';
import { startResourceQuotas } from './controllers/resource-quota/controller.ts';
import { startRootCaPublisher } from './controllers/root-ca/controller.ts';
import { startServiceAccounts } from './controllers/service-account/controller.ts';
import { startServiceAccountTokens } from './controllers/service-account-token/controller.ts';
import { startServiceCidrs } from './controllers/service-cidr/controller.ts';
import { startServiceLb } from './controllers/service-lb/controller.ts';
import { startStatefulSets } from './controllers/stateful-set/controller.ts';
import { startStorageVersionMigrator } from './controllers/storage-version-migrator/controller.ts';
import { startTaintEviction } from './controllers/taint-eviction/controller.ts';
import { startTrustBundlePublisher } from './controllers/trust-bundle-publisher/controller.ts';
import { startTtlAfterFinished } from './controllers/ttl-after-finished/controller.ts';
import { AS_MANAGER, type ControllerDescriptor, defineController } from './runtime/descriptor.ts';

const failedWith = (key: string): string => `${key} failed with : `;
const syncFailedWith = (key: string): string => `Sync ${key} failed with : `;
const ofReplicas = (key: string): string => `sync "${key}" failed with `;

/** All controllers, in the order in which they start. */
export const descriptors = [
  defineController('serviceaccount-controller', startServiceAccounts, {
    aliases: ['serviceaccount'],
    account: 'service-account-controller',
    words: { queue: 'serviceaccount', message: 'Service account work item failed' },
  }),
  defineController('serviceaccount-token-controller', startServiceAccountTokens, {
    aliases: ['serviceaccount-token'],
    account: AS_MANAGER,
    workers: 5,
    retries: { retriesMax: 10 },
    words: { queue: 'serviceaccount_tokens_service', message: 'Populating serviceaccount token' },
  }),
  defineController('root-ca-certificate-publisher-controller', startRootCaPublisher, {
    aliases: ['root-ca-cert-publisher'],
    account: 'root-ca-cert-publisher',
    words: { queue: 'root_ca_cert_publisher', prefix: (key) => `syncing "${key}" failed: ` },
  }),
  defineController('node-ipam-controller', startNodeIpam, {
    aliases: ['nodeipam'],
    account: 'node-controller',
    needsTokenToStart: true,
    words: { queue: 'cidrallocator_node', message: 'Error processing node work item' },
  }),
  defineController('node-lifecycle-controller', startNodeLifecycle, {
    aliases: ['nodelifecycle'],
    account: 'node-controller',
    limitWait: waits.NODE_REQUESTS,
    workers: 8,
    retries: { backOff: waits.NODE_RETRIES },
    words: { queue: 'node_lifecycle_controller', message: 'Error updating node' },
  }),
  defineController('ttl-controller', startNodeTtl, {
    aliases: ['ttl'],
    account: 'ttl-controller',
    workers: 5,
    words: { queue: 'ttlcontroller', message: 'Failed to process node TTL' },
  }),
  defineController('taint-eviction-controller', startTaintEviction, {
    account: 'node-controller',
    limitWait: waits.EVICTION_REQUESTS,
    // Upstream has a goroutine for each eviction, so under a request limit all of a node's advance together.
    workers: 250,
    retries: { retriesMax: 4, backOff: waits.EVICTION_RETRIES },
    words: { queue: 'noexec_taint_pod', message: 'TaintEvictionController: timed worker failed' },
  }),
  defineController('service-cidr-controller', startServiceCidrs, {
    account: 'service-cidrs-controller',
    workers: 5,
    retries: { retriesMax: 15 },
    words: {
      queue: 'ipaddresses',
      message: 'Error syncing ServiceCIDR, retrying',
      dropped: 'Dropping ServiceCIDR out of the queue',
    },
  }),
  defineController('endpointslice-controller', startEndpointSlices, {
    aliases: ['endpointslice'],
    account: 'endpointslice-controller',
    workers: { flag: 'concurrent-service-endpoint-syncs', default: 5, subject: 'Services for EndpointSlices' },
    retries: { baseMs: 1_000, maxMs: 1_000_000, retriesMax: 15, backOff: waits.SLICE_RETRIES },
    words: {
      queue: 'endpoint_slice',
      message: 'Error syncing endpoint slices for service, retrying',
      dropped: 'Retry budget exceeded, dropping service out of the queue',
    },
  }),
  defineController('endpoints-controller', startEndpoints, {
    aliases: ['endpoint'],
    account: 'endpoint-controller',
    workers: { flag: 'concurrent-endpoint-syncs', default: 5, subject: 'Services for Endpoints' },
    retries: { retriesMax: 15 },
    words: {
      queue: 'endpoint',
      message: 'Error syncing endpoints, retrying',
      dropped: 'Dropping service out of the queue',
    },
  }),
  defineController('endpointslice-mirroring-controller', startEndpointSliceMirroring, {
    aliases: ['endpointslicemirroring'],
    account: 'endpointslicemirroring-controller',
    workers: {
      flag: 'mirroring-concurrent-service-endpoint-syncs',
      default: 5,
      subject: 'Services for mirrored EndpointSlices',
    },
    retries: { baseMs: 1_000, maxMs: 100_000, retriesMax: 15, backOff: waits.SLICE_RETRIES },
    words: {
      queue: 'endpoint_slice_mirroring',
      message: 'Error mirroring EndpointSlices for Endpoints, retrying',
      dropped: 'Retry budget exceeded, dropping Endpoints out of the queue',
    },
  }),
  defineController('service-lb-controller', startServiceLb, {
    aliases: ['service'],
    account: 'service-controller',
    retries: { baseMs: 1_000, maxMs: 60_000, retryRate: undefined, backOff: waits.CLOUD_RETRIES },
  }),
  defineController('node-route-controller', startNodeRoutes, {
    aliases: ['route'],
    account: 'route-controller',
    retries: { baseMs: 1_000, maxMs: 60_000, backOff: waits.CLOUD_RETRIES },
  }),
  defineController('cloud-node-controller', startCloudNodes, {
    aliases: ['cloud-node'],
    account: 'node-controller',
    retries: { baseMs: 100, maxMs: 30_000, backOff: waits.CLOUD_RETRIES },
  }),
  defineController('cloud-node-lifecycle-controller', startCloudNodeLifecycle, {
    aliases: ['cloud-node-lifecycle'],
    account: 'node-controller',
    retries: { baseMs: 100, maxMs: 30_000, backOff: waits.CLOUD_RETRIES },
  }),
  defineController('replicaset-controller', startReplicaSets, {
    consistencyGate: 'StaleControllerConsistencyReplicaSet',
    aliases: ['replicaset'],
    account: 'replicaset-controller',
    limitWait: waits.REPLICA_REQUESTS,
    workers: { flag: 'concurrent-replicaset-syncs', default: 5, subject: 'ReplicaSets' },
    retries: { backOff: waits.WORKLOAD_RETRIES },
    words: { queue: 'replicaset', prefix: ofReplicas },
  }),
  defineController('replicationcontroller-controller', startReplicationControllers, {
    aliases: ['replicationcontroller'],
    account: 'replication-controller',
    limitWait: waits.REPLICA_REQUESTS,
    workers: { flag: 'concurrent-rc-syncs', default: 5, subject: 'ReplicationControllers' },
    retries: { backOff: waits.WORKLOAD_RETRIES },
    words: { queue: 'replicationmanager', prefix: ofReplicas },
  }),
  defineController('deployment-controller', startDeployments, {
    aliases: ['deployment'],
    account: 'deployment-controller',
    limitWait: waits.ROLLOUT_REQUESTS,
    workers: { flag: 'concurrent-deployment-syncs', default: 5, subject: 'Deployments' },
    retries: { retriesMax: 15, backOff: waits.WORKLOAD_RETRIES },
    words: {
      queue: 'deployment',
      message: 'Error syncing deployment',
      dropped: 'Dropping deployment out of the queue',
    },
  }),
  defineController('statefulset-controller', startStatefulSets, {
    consistencyGate: 'StaleControllerConsistencyStatefulSet',
    aliases: ['statefulset'],
    account: 'statefulset-controller',
    limitWait: waits.ROLLOUT_REQUESTS,
    workers: { flag: 'concurrent-statefulset-syncs', default: 5, subject: 'StatefulSets' },
    retries: { backOff: waits.WORKLOAD_RETRIES },
    words: { queue: 'statefulset', message: 'Error syncing StatefulSet, requeuing' },
  }),
  defineController('daemonset-controller', startDaemonSets, {
    consistencyGate: 'StaleControllerConsistencyDaemonSet',
    aliases: ['daemonset'],
    account: 'daemon-set-controller',
    limitWait: waits.ROLLOUT_REQUESTS,
    workers: { flag: 'concurrent-daemonset-syncs', default: 2, subject: 'DaemonSets' },
    retries: { backOff: waits.WORKLOAD_RETRIES },
    words: { queue: 'daemonset', prefix: failedWith },
  }),
  defineController('job-controller', startJobs, {
    consistencyGate: 'StaleControllerConsistencyJob',
    aliases: ['job'],
    account: 'job-controller',
    limitWait: waits.JOB_REQUESTS,
    workers: { flag: 'concurrent-job-syncs', default: 5, subject: 'Jobs' },
    retries: { baseMs: 1_000, maxMs: 60_000, retryRate: undefined, backOff: waits.JOB_RETRIES },
    words: { queue: 'job', prefix: () => 'syncing job: ' },
  }),
  defineController('cronjob-controller', startCronJobs, {
    aliases: ['cronjob'],
    account: 'cronjob-controller',
    workers: { flag: 'concurrent-cron-job-syncs', default: 5, subject: 'CronJobs' },
    retries: { backOff: waits.WORKLOAD_RETRIES },
    words: { queue: 'cronjob', prefix: (key) => `error syncing CronJobController ${key}, requeuing: ` },
  }),
  defineController('ttl-after-finished-controller', startTtlAfterFinished, {
    aliases: ['ttl-after-finished'],
    account: 'ttl-after-finished-controller',
    limitWait: waits.JOB_REMOVAL_REQUESTS,
    workers: { flag: 'concurrent-ttl-after-finished-syncs', default: 5, subject: 'finished Jobs' },
    words: { queue: 'ttl_jobs_to_delete', message: 'Failed to clean up job, will retry' },
  }),
  defineController('disruption-controller', startDisruption, {
    aliases: ['disruption'],
    account: 'disruption-controller',
    workers: { flag: 'concurrent-disruption-syncs', default: 1, subject: 'PodDisruptionBudgets' },
    clientCount: 2,
    retries: { backOff: waits.WORKLOAD_RETRIES },
    words: { queue: 'disruption', message: 'Error syncing PodDisruptionBudget, requeuing' },
  }),
  defineController('horizontal-pod-autoscaler-controller', startHorizontalPodAutoscalers, {
    consistencyGate: 'StaleControllerConsistencyHPA',
    aliases: ['horizontalpodautoscaling'],
    account: 'horizontal-pod-autoscaler',
    clientCount: 2,
    workers: { flag: 'concurrent-horizontal-pod-autoscaler-syncs', default: 5, subject: 'HorizontalPodAutoscalers' },
    words: { queue: 'horizontalpodautoscaler' },
  }),
  defineController('clusterrole-aggregation-controller', startClusterRoleAggregation, {
    aliases: ['clusterrole-aggregation'],
    account: 'clusterrole-aggregation-controller',
    workers: 5,
    words: { queue: 'ClusterRoleAggregator', prefix: failedWith },
  }),
  defineController('validatingadmissionpolicy-status-controller', startAdmissionPolicyStatus, {
    account: 'validatingadmissionpolicy-status-controller',
    clientCount: 2,
    workers: 5,
    words: { queue: 'validatingadmissionpolicy-status' },
  }),
  defineController('bootstrap-signer-controller', startBootstrapSigner, {
    aliases: ['bootstrapsigner'],
    account: 'bootstrap-signer',
    isDisabledByDefault: true,
    words: { queue: 'bootstrap_signer_queue' },
  }),
  defineController('token-cleaner-controller', startTokenCleaner, {
    aliases: ['tokencleaner'],
    account: 'token-cleaner',
    isDisabledByDefault: true,
    workers: 10,
    words: { queue: 'token_cleaner', prefix: syncFailedWith },
  }),
  defineController('certificatesigningrequest-approving-controller', startCertificateApproving, {
    aliases: ['csrapproving'],
    account: 'certificate-controller',
    workers: 5,
    retries: { baseMs: 200, backOff: waits.CERTIFICATE_RETRIES },
    words: { queue: 'certificate', prefix: syncFailedWith },
  }),
  defineController('certificatesigningrequest-signing-controller', startCertificateSigning, {
    aliases: ['csrsigning'],
    account: 'certificate-controller',
    workers: 5,
    retries: { baseMs: 200, backOff: waits.CERTIFICATE_RETRIES },
    words: { queue: 'certificate', prefix: syncFailedWith },
  }),
  defineController('certificatesigningrequest-cleaner-controller', startCertificateCleaning, {
    aliases: ['csrcleaner'],
    account: 'certificate-controller',
  }),
  defineController('podcertificaterequest-cleaner-controller', startPodCertificateCleaning, {
    account: 'podcertificaterequestcleaner',
  }),
  defineController('kube-apiserver-serving-clustertrustbundle-publisher-controller', startTrustBundlePublisher, {
    account: 'kube-apiserver-serving-clustertrustbundle-publisher',
    requiredGate: 'ClusterTrustBundle',
    needsTokenToStart: true,
    words: { queue: 'ca_cert_publisher_cluster_trust_bundles', prefix: () => 'syncing "" failed: ' },
  }),
  defineController('storage-version-migrator-controller', startStorageVersionMigrator, {
    aliases: ['svm'],
    account: 'storage-version-migrator-controller',
    clientCount: 2,
    limitFactors: { qps: 20, burst: 100 },
    workers: 5,
    words: { message: 'Error syncing SVM resource, retrying' },
  }),
  defineController('device-taint-eviction-controller', startDeviceTaintEviction, {
    account: 'device-taint-eviction-controller',
    requiredGate: 'DynamicResourceAllocation',
    workers: { flag: 'concurrent-device-taint-eviction-syncs', default: 8, subject: 'pods and DeviceTaintRules' },
  }),
  defineController('resourcequota-controller', startResourceQuotas, {
    aliases: ['resourcequota'],
    account: 'resourcequota-controller',
    needsTokenToStart: true,
    clientCount: 2,
    workers: { flag: 'concurrent-resource-quota-syncs', default: 5, subject: 'ResourceQuotas' },
    words: { queue: 'resourcequota_primary', message: 'Error processing resource quota work item' },
  }),
  defineController('persistentvolume-binder-controller', startPvBinder, {
    aliases: ['persistentvolume-binder'],
    account: 'persistent-volume-binder',
    words: { queue: 'claims', message: 'Could not sync claim', messageByKind: { volume: 'Could not sync volume' } },
  }),
  defineController('persistentvolume-attach-detach-controller', startAttachDetach, {
    aliases: ['attachdetach'],
    account: 'attachdetach-controller',
    workers: 2,
    retries: { backOff: waits.ATTACHMENT_RETRIES },
  }),
  defineController('persistentvolume-expander-controller', startPvExpander, {
    aliases: ['persistentvolume-expander'],
    account: 'expand-controller',
    words: { queue: 'volume_expand', prefix: failedWith },
  }),
  defineController('ephemeral-volume-controller', startEphemeralVolumes, {
    aliases: ['ephemeral-volume'],
    account: 'ephemeral-volume-controller',
    workers: 5,
    words: { queue: 'ephemeral_volume', prefix: (key) => `${key} failed with: ` },
  }),
  defineController('resourceclaim-controller', startResourceClaims, {
    aliases: ['resource-claim-controller'],
    account: 'resource-claim-controller',
    requiredGate: 'DynamicResourceAllocation',
    workers: { flag: 'concurrent-resourceclaim-syncs', default: 50, subject: 'ResourceClaims' },
    words: { queue: 'resource_claim', message: 'Work item failed' },
  }),
  defineController('persistentvolumeclaim-protection-controller', startPvcProtection, {
    aliases: ['pvc-protection'],
    account: 'pvc-protection-controller',
    // Many workers are cheap: they mostly wait for a shared pod list.
    workers: 50,
    words: {
      queue: 'pvcprotection',
      // Upstream puts the name first.
      prefix: (key) => `PVC ${splitKey(key).name}/${splitKey(key).namespace} failed with: `,
    },
  }),
  defineController('persistentvolume-protection-controller', startPvProtection, {
    aliases: ['pv-protection'],
    account: 'pv-protection-controller',
    words: { queue: 'pvprotection', prefix: (key) => `PV ${failedWith(key)}` },
  }),
  defineController('namespace-controller', startNamespaces, {
    aliases: ['namespace'],
    account: 'namespace-controller',
    limitWait: waits.NAMESPACE_REQUESTS,
    needsTokenToStart: true,
    // Emptying a namespace takes a request for every kind.
    limitFactors: { qps: 20, burst: 100 },
    workers: { flag: 'concurrent-namespace-syncs', default: 10, subject: 'terminating namespaces' },
    retries: { maxMs: 60_000, backOff: waits.NAMESPACE_RETRIES },
    words: { queue: 'namespace', message: 'Deletion of namespace failed' },
  }),
  defineController('garbage-collector-controller', startGarbageCollector, {
    aliases: ['garbagecollector'],
    account: 'generic-garbage-collector',
    limitWait: waits.COLLECTOR_REQUESTS,
    clientCount: 3,
    // It reads each object before deleting it.
    limitFactors: { qps: 2, burst: 1 },
    workers: { flag: 'concurrent-gc-syncs', default: 20, subject: 'objects in the garbage collector' },
    retries: { backOff: waits.COLLECTOR_RETRIES },
    words: { queue: 'garbage_collector_attempt_to_delete', prefix: (item) => `error syncing item ${item}: ` },
  }),
  defineController('pod-garbage-collector-controller', startPodGc, {
    aliases: ['podgc'],
    account: 'pod-garbage-collector',
    words: {
      messageByKind: {
        orphaned: 'Failed to delete orphaned pod',
        'out-of-service': 'Failed to delete terminating pod on out-of-service node',
        terminated: 'Failed to delete terminated pod',
        unscheduled: 'Failed to delete unscheduled terminating pod',
      },
    },
  }),
];

export type ControllerName = (typeof descriptors)[number]['name'];

/** The controller that has this name or alias. */
export function findController(entry: string): ControllerDescriptor | undefined {
  return descriptors.find(({ name, aliases }) => name === entry || aliases?.includes(entry));
}

/** Upstream's controllers that this manager lacks. */
const absent: readonly string[] = [
  'legacy-serviceaccount-token-cleaner-controller',
  'selinux-warning-controller',
  'storageversion-garbage-collector-controller',
  'volumeattributesclass-protection-controller',
];

export function disablesAbsentController(entry: string): boolean {
  return absent.some((name) => entry === `-${name}`);
}

/** The controllers that `--controllers` selects and the gates allow. `name` and `-name` take precedence over `*`. */
export function chosenControllers(
  entries: readonly string[],
  gated: Gated = {},
): Map<ControllerName, ControllerDescriptor> {
  const chosen = descriptors.filter(({ name, aliases = [], isDisabledByDefault, requiredGate }) => {
    const names = [name, ...aliases];
    if (requiredGate !== undefined && !isGateOn(gated, requiredGate)) {
      return false;
    }
    if (names.some((each) => entries.includes(`-${each}`))) {
      return false;
    }
    return names.some((each) => entries.includes(each)) || (entries.includes('*') && !isDisabledByDefault);
  });
  return new Map(chosen.map((descriptor) => [descriptor.name, descriptor]));
}
