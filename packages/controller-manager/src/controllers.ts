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
import { startTaintEviction } from './controllers/taint-eviction/controller.ts';
import { startTtlAfterFinished } from './controllers/ttl-after-finished/controller.ts';
import type { StartController } from './runtime/context.ts';

/** All controllers by upstream's names, in the order in which they start. */
const controllers: ReadonlyMap<string, StartController> = new Map<string, StartController>([
  ['serviceaccount-controller', startServiceAccounts],
  ['serviceaccount-token-controller', startServiceAccountTokens],
  ['root-ca-certificate-publisher-controller', startRootCaPublisher],
  ['node-ipam-controller', startNodeIpam],
  ['node-lifecycle-controller', startNodeLifecycle],
  ['ttl-controller', startNodeTtl],
  ['taint-eviction-controller', startTaintEviction],
  ['service-cidr-controller', startServiceCidrs],
  ['endpointslice-controller', startEndpointSlices],
  ['endpoints-controller', startEndpoints],
  ['endpointslice-mirroring-controller', startEndpointSliceMirroring],
  ['service-lb-controller', startServiceLb],
  ['node-route-controller', startNodeRoutes],
  ['cloud-node-controller', startCloudNodes],
  ['cloud-node-lifecycle-controller', startCloudNodeLifecycle],
  ['replicaset-controller', startReplicaSets],
  ['replicationcontroller-controller', startReplicationControllers],
  ['deployment-controller', startDeployments],
  ['statefulset-controller', startStatefulSets],
  ['daemonset-controller', startDaemonSets],
  ['job-controller', startJobs],
  ['cronjob-controller', startCronJobs],
  ['ttl-after-finished-controller', startTtlAfterFinished],
  ['disruption-controller', startDisruption],
  ['horizontal-pod-autoscaler-controller', startHorizontalPodAutoscalers],
  ['clusterrole-aggregation-controller', startClusterRoleAggregation],
  ['validatingadmissionpolicy-status-controller', startAdmissionPolicyStatus],
  ['bootstrap-signer-controller', startBootstrapSigner],
  ['token-cleaner-controller', startTokenCleaner],
  ['certificatesigningrequest-approving-controller', startCertificateApproving],
  ['certificatesigningrequest-signing-controller', startCertificateSigning],
  ['certificatesigningrequest-cleaner-controller', startCertificateCleaning],
  ['resourcequota-controller', startResourceQuotas],
  ['persistentvolume-binder-controller', startPvBinder],
  ['persistentvolume-attach-detach-controller', startAttachDetach],
  ['persistentvolume-expander-controller', startPvExpander],
  ['ephemeral-volume-controller', startEphemeralVolumes],
  ['resourceclaim-controller', startResourceClaims],
  ['persistentvolumeclaim-protection-controller', startPvcProtection],
  ['persistentvolume-protection-controller', startPvProtection],
  ['namespace-controller', startNamespaces],
  ['garbage-collector-controller', startGarbageCollector],
  ['pod-garbage-collector-controller', startPodGc],
]);

/** Disabled by default, as upstream: they run only when named. kubeadm names them. */
const disabledByDefault: ReadonlySet<string> = new Set(['bootstrap-signer-controller', 'token-cleaner-controller']);

/** Their older names lack only the suffix `-controller`. */
const shortNames = [
  'cloud-node',
  'cloud-node-lifecycle',
  'clusterrole-aggregation',
  'cronjob',
  'daemonset',
  'deployment',
  'disruption',
  'endpointslice',
  'ephemeral-volume',
  'job',
  'namespace',
  'persistentvolume-binder',
  'persistentvolume-expander',
  'replicaset',
  'replicationcontroller',
  'resourcequota',
  'serviceaccount',
  'serviceaccount-token',
  'statefulset',
  'ttl',
  'ttl-after-finished',
];

/** Older names that are still accepted: upstream's, and `service-cidrs-controller` of Wherry 0.2. */
const aliases: ReadonlyMap<string, string> = new Map([
  ...shortNames.map((name) => [name, `${name}-controller`] as const),
  ['attachdetach', 'persistentvolume-attach-detach-controller'],
  ['bootstrapsigner', 'bootstrap-signer-controller'],
  ['csrapproving', 'certificatesigningrequest-approving-controller'],
  ['csrcleaner', 'certificatesigningrequest-cleaner-controller'],
  ['csrsigning', 'certificatesigningrequest-signing-controller'],
  ['endpoint', 'endpoints-controller'],
  ['endpointslicemirroring', 'endpointslice-mirroring-controller'],
  ['garbagecollector', 'garbage-collector-controller'],
  ['horizontalpodautoscaling', 'horizontal-pod-autoscaler-controller'],
  ['nodeipam', 'node-ipam-controller'],
  ['nodelifecycle', 'node-lifecycle-controller'],
  ['podgc', 'pod-garbage-collector-controller'],
  ['pv-protection', 'persistentvolume-protection-controller'],
  ['pvc-protection', 'persistentvolumeclaim-protection-controller'],
  ['resource-claim-controller', 'resourceclaim-controller'],
  ['root-ca-cert-publisher', 'root-ca-certificate-publisher-controller'],
  ['route', 'node-route-controller'],
  ['service', 'service-lb-controller'],
  ['service-cidrs-controller', 'service-cidr-controller'],
  ['tokencleaner', 'token-cleaner-controller'],
]);

const canonicalName = (entry: string): string => aliases.get(entry) ?? entry;

export function controllerNames(): readonly string[] {
  return [...controllers.keys()];
}

export function isKnownController(name: string): boolean {
  return controllers.has(canonicalName(name));
}

/** Upstream's controllers that this manager lacks. */
const absent: readonly string[] = [
  'device-taint-eviction-controller',
  'kube-apiserver-serving-clustertrustbundle-publisher-controller',
  'legacy-serviceaccount-token-cleaner-controller',
  'podcertificaterequest-cleaner-controller',
  'selinux-warning-controller',
  'storage-version-migrator-controller',
  'storageversion-garbage-collector-controller',
  'volumeattributesclass-protection-controller',
];

export function disablesAbsentController(entry: string): boolean {
  return absent.some((name) => entry === `-${name}`);
}

/** The controllers that `--controllers` selects. `name` and `-name` take precedence over `*`. */
export function chosenControllers(entries: readonly string[]): ReadonlyMap<string, StartController> {
  const named = new Set(entries.filter((entry) => !entry.startsWith('-')).map(canonicalName));
  const disabled = new Set(
    entries.filter((entry) => entry.startsWith('-')).map((entry) => canonicalName(entry.slice(1))),
  );
  const chosen = [...controllers].filter(([name]) => {
    if (disabled.has(name)) return false;
    return named.has(name) || (named.has('*') && !disabledByDefault.has(name));
  });
  return new Map(chosen);
}
