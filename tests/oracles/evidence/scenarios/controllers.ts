// The controller-manager starts on objects that give each controller something to do.
import { pathOf } from '../../controllers/objects.ts';
import { certificateRequest } from '../../controllers/scenarios/administration.ts';
import {
  claim,
  claimSpec,
  node,
  object,
  pod,
  service,
  template,
  workload,
} from '../../controllers/scenarios/manifests.ts';
import { storageClass, using, volume } from '../../controllers/scenarios/volumes.ts';
import type { Stage } from '../stage.ts';
import { refuse } from './refusal.ts';

const LONG_AGO = '2020-01-01T00:00:00Z';
const ABSENT_UID = '00000000-0000-4000-8000-000000000000';
const disks = { name: 'disks' };
const onNode = { nodeName: 'node' };
const jobSpec = (more = {}) => ({ template: template('job', 'ready', { restartPolicy: 'Never' }), ...more });
const running = (item) => {
  const conditions = [{ type: 'Ready', status: 'True' }];
  return { ...item, status: { phase: 'Running', podIP: '10.1.0.1', conditions } };
};
const autoscaler = (name: string, target: string, minReplicas = 1) => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: target };
  return object('HorizontalPodAutoscaler', name, { spec: { scaleTargetRef, minReplicas, maxReplicas: 3 } });
};
const budget = (name: string, spec: object) =>
  object('PodDisruptionBudget', name, { spec: { selector: { matchLabels: { app: 'web' } }, ...spec } });
const token = (id: string, more: object) => {
  const stringData = { 'token-id': id, 'token-secret': '0123456789abcdef', ...more };
  const fields = { type: 'bootstrap.kubernetes.io/token', stringData };
  return object('Secret', `bootstrap-token-${id}`, fields, { namespace: 'kube-system' });
};
const withDevices = (name: string, from: string) =>
  pod(name, name, { resourceClaims: [{ name: 'c', resourceClaimTemplateName: from }] });
const withEphemeral = (name: string) =>
  pod(name, name, { volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claimSpec('1Gi') } } }] });

async function begin(stage: Stage): Promise<void> {
  await stage.startApi();
  const attached = node('node');
  attached.metadata.annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
  await stage.create(object('ServiceAccount', 'default'), attached, running(pod('web', 'web', onNode)));
  await stage.send('PATCH', `${pathOf('Node')}/node`, { spec: { taints: null } });
}

async function createWork(stage: Stage): Promise<void> {
  const devices = { requests: [{ name: 'r', exactly: { deviceClassName: 'gpu' } }] };
  const aggregationRule = {
    clusterRoleSelectors: [{ matchLabels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' } }],
  };
  const account = { annotations: { 'kubernetes.io/service-account.name': 'default' } };
  const signerName = 'kubernetes.io/kube-apiserver-client';
  const request = { request: certificateRequest('/CN=user'), signerName, usages: ['client auth'] };
  await stage.create(
    ...['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet'].map((kind) =>
      workload(kind, kind.toLowerCase()),
    ),
    object('Job', 'job', { spec: jobSpec() }),
    object('CronJob', 'cronjob', {
      spec: { schedule: '0 0 1 1 *', jobTemplate: { spec: jobSpec() } },
      status: { lastScheduleTime: LONG_AGO },
    }),
    service('web', {}),
    service('manual', { selector: undefined }),
    object('Endpoints', 'manual', { subsets: [{ addresses: [{ ip: '192.0.2.1' }], ports: [{ port: 80 }] }] }),
    budget('budget', { minAvailable: 1 }),
    object('ResourceQuota', 'quota', { spec: { hard: { 'count/podtemplates': '1' } } }),
    object('ClusterRole', 'aggregate', { aggregationRule }),
    object('ServiceCIDR', 'more', { spec: { cidrs: ['10.200.0.0/24'] } }),
    object('Secret', 'token', { type: 'kubernetes.io/service-account-token' }, account),
    token('signer', { 'usage-bootstrap-signing': 'true' }),
    object('ConfigMap', 'cluster-info', { data: { kubeconfig: 'clusters: []' } }, { namespace: 'kube-public' }),
    object('CertificateSigningRequest', 'request', { spec: request }),
    { ...volume(disks, 'data', '1Gi'), status: { phase: 'Available' } },
    claim('data', '1Gi', { storageClassName: disks.name }),
    using('mounting', 'data', onNode),
    withEphemeral('ephemeral'),
    object('ResourceClaimTemplate', 'gpu', { spec: { spec: { devices } } }),
    withDevices('devices', 'gpu'),
  );
  const approval = { status: { conditions: [{ type: 'Approved', status: 'True' }] } };
  await stage.send('PATCH', `${pathOf('CertificateSigningRequest')}/request/approval`, approval);
}

async function createLeftovers(stage: Stage): Promise<void> {
  const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'gone', uid: ABSENT_UID };
  await stage.create(
    object('ConfigMap', 'ownerless', {}, { ownerReferences: [owner] }),
    object('Job', 'finished', { spec: jobSpec({ completions: 0, ttlSecondsAfterFinished: 0 }) }),
    token('former', { expiration: LONG_AGO }),
    node('tainted', {}, {}, { taints: [{ key: 'broken', effect: 'NoExecute' }] }),
    pod('intolerant', 'none', { nodeName: 'tainted' }),
    ...['ended', 'over'].map((name) => ({ ...pod(name, 'none', onNode), status: { phase: 'Succeeded' } })),
    object('Namespace', 'leaving'),
    object('ConfigMap', 'content', {}, { namespace: 'leaving' }),
    volume({ name: 'other' }, 'leaving', '1Gi'),
    claim('leaving', '1Ti'),
  );
  await stage.send('DELETE', `${pathOf('Namespace')}/leaving`);
  await stage.send('DELETE', `${pathOf('PersistentVolume')}/other.leaving`);
  await stage.send('DELETE', `${pathOf('PersistentVolumeClaim', 'default')}/leaving`);
}

function startManager(
  stage: Stage,
  flags: readonly string[] = [],
  controllers = '*,bootstrapsigner,tokencleaner',
): Promise<void> {
  return stage.test('controller-manager', [
    `--root-ca-file=${stage.path('pki/ca.crt')}`,
    `--service-account-private-key-file=${stage.path('pki/sa.key')}`,
    `--cluster-signing-cert-file=${stage.path('pki/ca.crt')}`,
    `--cluster-signing-key-file=${stage.path('pki/ca.key')}`,
    `--controllers=${controllers}`,
    ...['--allocate-node-cidrs=true', '--cluster-cidr=10.244.0.0/16'],
    ...['--node-monitor-period=1s', '--node-monitor-grace-period=1h'],
    ...['--horizontal-pod-autoscaler-sync-period=2s', '--terminated-pod-gc-threshold=1'],
    ...flags,
  ]);
}

/** @param refused operations, as an admission rule names them */
export async function controllersWork(stage: Stage, refused: readonly string[]): Promise<void> {
  await begin(stage);
  await createWork(stage);
  await createLeftovers(stage);
  if (refused.includes('UPDATE')) {
    await stage.create(autoscaler('raising', 'deployment', 2));
  }
  if (refused.length > 0) {
    await refuse(stage, refused);
  }
  await startManager(stage);
}

export async function dependenciesAreMissing(stage: Stage): Promise<void> {
  await begin(stage);
  await stage.create(
    node('first', {}, {}, { podCIDR: '10.244.0.0/24' }),
    workload('Deployment', 'measured'),
    autoscaler('blind', 'measured'),
    autoscaler('aimless', 'absent'),
    workload('ReplicaSet', 'accountless', {
      template: template('accountless', 'ready', { serviceAccountName: 'absent' }),
    }),
    object('Job', 'late', { spec: jobSpec({ activeDeadlineSeconds: 1 }) }),
    budget('unmanaged', { maxUnavailable: 1 }),
    claim('classless', '1Gi', { storageClassName: 'absent' }),
    storageClass('external', 'example.com/absent', 'Immediate'),
    claim('unprovided', '1Gi', { storageClassName: 'external' }),
    claim('taken-data', '1Gi'),
    withEphemeral('taken'),
    withDevices('templateless', 'absent'),
  );
  // The only range is taken.
  await startManager(stage, ['--cluster-cidr=10.244.0.0/24']);
}

/** The other node keeps its Lease, or nothing would be evicted. */
export async function nodeIsSilent(stage: Stage): Promise<void> {
  await begin(stage);
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 1 }];
  await stage.create(node('alive'), running(pod('impatient', 'none', { ...onNode, tolerations })));
  const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
  await stage.send('POST', leases, { metadata: { name: 'alive' } });
  stage.everySecond(() =>
    stage.send('PATCH', `${leases}/alive`, { spec: { renewTime: new Date().toISOString().replace('Z', '000Z') } }),
  );
  await startManager(stage, ['--node-monitor-grace-period=10s']);
}

/** An extension API server is gone, which the namespace controller, the garbage collector and the quotas discover. */
export async function discoveryFails(stage: Stage): Promise<void> {
  await begin(stage);
  const spec = {
    ...{ group: 'extension.example.com', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1 },
    service: { namespace: 'kube-system', name: 'absent' },
    insecureSkipTLSVerify: true,
  };
  const owner = { apiVersion: 'extension.example.com/v1', kind: 'Thing', name: 'owner', uid: ABSENT_UID };
  await stage.create(
    object('APIService', 'v1.extension.example.com', { apiVersion: 'apiregistration.k8s.io/v1', spec }),
    object('ConfigMap', 'owned', {}, { ownerReferences: [owner] }),
    object('Namespace', 'leaving'),
  );
  await stage.send('DELETE', `${pathOf('Namespace')}/leaving`);
  await startManager(stage);
}

/** The controllers that have nothing to do in `controllersWork`: the approver, the cleaner of requests, and the expander. */
export async function rareWritesAreRefused(stage: Stage): Promise<void> {
  await begin(stage);
  const request = {
    request: certificateRequest('/O=system:nodes/CN=system:node:node'),
    signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
    usages: ['digital signature', 'client auth'],
  };
  await stage.create(
    ...['pending', 'denied'].map((name) => object('CertificateSigningRequest', name, { spec: request })),
  );
  const denial = { status: { conditions: [{ type: 'Denied', status: 'True', lastUpdateTime: LONG_AGO }] } };
  await stage.send('PATCH', `${pathOf('CertificateSigningRequest')}/denied/approval`, denial);
  // It asks for more than it has, and its volume is gone.
  const growing = claim('growing', '2Gi', { volumeName: 'absent' });
  await stage.create({ ...growing, status: { phase: 'Bound', capacity: { storage: '1Gi' } } });
  await refuse(stage, ['CREATE', 'UPDATE', 'DELETE']);
  await startManager(stage, [], 'csrapproving,csrcleaner,persistentvolume-expander');
}
