// One role per controller, so that each can run under its own service account (--use-service-account-credentials).
// Upstream: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/controller_policy.go.
import type { ClusterRole, ClusterRoleBinding, PolicyRule } from '@wherry/api';
import { apps, clusterBinding, clusterRole, core, read, rule, serviceAccount, user, writeEvents } from './rule.ts';

const BATCH = 'batch';
const CERTIFICATES = 'certificates.k8s.io';
const DISCOVERY = 'discovery.k8s.io';
const NETWORKING = 'networking.k8s.io';
const POLICY = 'policy';
const RESOURCE = 'resource.k8s.io';
const STORAGE = 'storage.k8s.io';

/** The pod permissions that workload controllers share. */
const managePods = rule('create delete list patch watch', core, 'pods');

const rulesByController: Readonly<Record<string, readonly PolicyRule[]>> = {
  'attachdetach-controller': [
    rule('list watch', core, 'persistentvolumeclaims persistentvolumes'),
    rule(read, core, 'nodes'),
    rule('patch update', core, 'nodes/status'),
    rule('list watch', core, 'pods'),
    writeEvents,
    rule('create delete get list watch', STORAGE, 'volumeattachments'),
    rule(read, STORAGE, 'csidrivers'),
    rule(read, STORAGE, 'csinodes'),
  ],
  'clusterrole-aggregation-controller': [
    rule('escalate get list patch update watch', 'rbac.authorization.k8s.io', 'clusterroles'),
  ],
  'cronjob-controller': [
    rule('get list update watch', BATCH, 'cronjobs'),
    rule('create delete get list patch update watch', BATCH, 'jobs'),
    rule('update', BATCH, 'cronjobs/status'),
    rule('update', BATCH, 'cronjobs/finalizers'),
    rule('delete list watch', core, 'pods'),
    writeEvents,
  ],
  'daemon-set-controller': [
    rule(read, apps, 'daemonsets'),
    rule('update', apps, 'daemonsets/status'),
    rule('update', apps, 'daemonsets/finalizers'),
    rule('list watch', core, 'nodes'),
    managePods,
    rule('create', core, 'pods/binding'),
    rule('create delete get list patch update watch', 'apps', 'controllerrevisions'),
    writeEvents,
  ],
  'deployment-controller': [
    rule('get list update watch', apps, 'deployments'),
    rule('update', apps, 'deployments/status'),
    rule('update', apps, 'deployments/finalizers'),
    rule('create delete get list patch update watch', apps, 'replicasets'),
    rule('get list update watch', core, 'pods'),
    writeEvents,
  ],
  'disruption-controller': [
    rule(read, apps, 'deployments'),
    rule(read, apps, 'replicasets'),
    rule(read, core, 'replicationcontrollers'),
    rule(read, POLICY, 'poddisruptionbudgets'),
    rule(read, 'apps', 'statefulsets'),
    rule('update', POLICY, 'poddisruptionbudgets/status'),
    rule('patch update', core, 'pods/status'),
    rule('get', '*', '*/scale'),
    writeEvents,
  ],
  'endpoint-controller': [
    rule(read, core, 'pods services'),
    rule('create delete get list update watch', core, 'endpoints'),
    rule('create', core, 'endpoints/restricted'),
    writeEvents,
  ],
  'endpointslice-controller': [
    rule(read, core, 'nodes pods services'),
    rule('update', core, 'services/finalizers'),
    rule('create delete get list update watch', DISCOVERY, 'endpointslices'),
    writeEvents,
  ],
  'endpointslicemirroring-controller': [
    rule(read, core, 'endpoints services'),
    rule('update', core, 'services/finalizers'),
    rule('update', core, 'endpoints/finalizers'),
    rule('create delete get list update watch', DISCOVERY, 'endpointslices'),
    writeEvents,
  ],
  'expand-controller': [
    rule('get list patch update watch', core, 'persistentvolumes'),
    rule('patch update', core, 'persistentvolumeclaims/status'),
    rule(read, core, 'persistentvolumeclaims'),
    writeEvents,
  ],
  'ephemeral-volume-controller': [
    rule(read, core, 'pods'),
    rule('update', core, 'pods/finalizers'),
    rule('create get list watch', core, 'persistentvolumeclaims'),
    writeEvents,
  ],
  'resource-claim-controller': [
    rule(read, core, 'pods'),
    rule('update', core, 'pods/finalizers'),
    rule('create delete get list watch', RESOURCE, 'resourceclaims'),
    rule('patch update', RESOURCE, 'resourceclaims resourceclaims/status'),
    rule('patch update', core, 'pods/status'),
    writeEvents,
    rule('patch update', RESOURCE, 'resourceclaims/binding'),
  ],
  'device-taint-eviction-controller': [
    rule('delete get list watch', core, 'pods'),
    rule('patch update', core, 'pods/status'),
    rule(read, RESOURCE, 'resourceclaims'),
    rule(read, RESOURCE, 'resourceslices'),
    rule(read, RESOURCE, 'deviceclasses'),
    writeEvents,
    rule('patch update', RESOURCE, 'devicetaintrules/status'),
    rule(read, RESOURCE, 'devicetaintrules'),
  ],
  'generic-garbage-collector': [rule('delete get list patch update watch', '*', '*'), writeEvents],
  'horizontal-pod-autoscaler': [
    rule(read, 'autoscaling', 'horizontalpodautoscalers'),
    rule('update', 'autoscaling', 'horizontalpodautoscalers/status'),
    rule('get update', '*', '*/scale'),
    rule('list watch', core, 'pods'),
    rule('list watch', 'metrics.k8s.io', 'pods'),
    rule(read, 'custom.metrics.k8s.io', '*'),
    rule(read, 'external.metrics.k8s.io', '*'),
    writeEvents,
  ],
  'job-controller': [
    rule('get list patch update watch', BATCH, 'jobs'),
    rule('update', BATCH, 'jobs/status'),
    rule('update', BATCH, 'jobs/finalizers'),
    managePods,
    writeEvents,
  ],
  'namespace-controller': [
    rule('delete get list watch', core, 'namespaces'),
    rule('update', core, 'namespaces/finalize namespaces/status'),
    rule('delete deletecollection get list watch', '*', '*'),
  ],
  'node-controller': [
    rule('delete get list patch update watch', core, 'nodes'),
    rule('patch update', core, 'nodes/status'),
    rule('patch update', core, 'pods/status'),
    rule('delete get list watch', core, 'pods'),
    rule(read, 'coordination.k8s.io', 'leases'),
    writeEvents,
  ],
  'persistent-volume-binder': [
    rule('create delete get list update watch', core, 'persistentvolumes'),
    rule('update', core, 'persistentvolumes/status'),
    rule('get list update watch', core, 'persistentvolumeclaims'),
    rule('update', core, 'persistentvolumeclaims/status'),
    rule('create delete get list watch', core, 'pods'),
    rule(read, STORAGE, 'storageclasses'),
    rule('list watch', core, 'nodes'),
    writeEvents,
    rule('watch', core, 'events'),
  ],
  'pod-garbage-collector': [
    rule('delete list watch', core, 'pods'),
    rule(read, core, 'nodes'),
    rule('patch', core, 'pods/status'),
  ],
  'replicaset-controller': [
    rule('get list update watch', apps, 'replicasets'),
    rule('update', apps, 'replicasets/status'),
    rule('update', apps, 'replicasets/finalizers'),
    managePods,
    writeEvents,
  ],
  'replication-controller': [
    rule('get list update watch', core, 'replicationcontrollers'),
    rule('update', core, 'replicationcontrollers/status'),
    rule('update', core, 'replicationcontrollers/finalizers'),
    managePods,
    writeEvents,
  ],
  'resourcequota-controller': [
    rule('list watch', '*', '*'),
    rule('update', core, 'resourcequotas/status'),
    writeEvents,
  ],
  'route-controller': [rule('list watch', core, 'nodes'), rule('patch', core, 'nodes/status'), writeEvents],
  'selinux-warning-controller': [
    writeEvents,
    rule(read, core, 'persistentvolumes'),
    rule(read, core, 'persistentvolumeclaims'),
    rule(read, core, 'pods'),
    rule(read, STORAGE, 'csidrivers'),
  ],
  'service-account-controller': [rule('create', core, 'serviceaccounts'), writeEvents],
  'service-controller': [
    rule(read, core, 'services'),
    rule('patch update', core, 'services/status'),
    rule('list watch', core, 'nodes'),
    writeEvents,
  ],
  'service-cidrs-controller': [
    rule('get list patch update watch', NETWORKING, 'servicecidrs'),
    rule('patch update', NETWORKING, 'servicecidrs/finalizers'),
    rule('patch update', NETWORKING, 'servicecidrs/status'),
    rule(read, NETWORKING, 'ipaddresses'),
    writeEvents,
  ],
  'statefulset-controller': [
    rule('list watch', core, 'pods'),
    rule(read, 'apps', 'statefulsets'),
    rule('update', 'apps', 'statefulsets/status'),
    rule('update', 'apps', 'statefulsets/finalizers'),
    rule('create delete get patch update', core, 'pods'),
    rule('create delete get list patch update watch', 'apps', 'controllerrevisions'),
    rule('create get list watch', core, 'persistentvolumeclaims'),
    rule('delete update', core, 'persistentvolumeclaims'),
    rule('update', core, 'pods/finalizers'),
    writeEvents,
  ],
  'ttl-controller': [rule('list patch update watch', core, 'nodes'), writeEvents],
  'certificate-controller': [
    rule('delete get list watch', CERTIFICATES, 'certificatesigningrequests'),
    rule('update', CERTIFICATES, 'certificatesigningrequests/approval certificatesigningrequests/status'),
    rule('approve', CERTIFICATES, 'signers', 'kubernetes.io/kube-apiserver-client-kubelet'),
    rule(
      'sign',
      CERTIFICATES,
      'signers',
      'kubernetes.io/kube-apiserver-client kubernetes.io/kube-apiserver-client-kubelet kubernetes.io/kubelet-serving kubernetes.io/legacy-unknown',
    ),
    rule('create', 'authorization.k8s.io', 'subjectaccessreviews'),
    writeEvents,
  ],
  'pvc-protection-controller': [
    rule('get list update watch', core, 'persistentvolumeclaims'),
    rule('update', core, 'persistentvolumeclaims/status'),
    rule(read, core, 'pods'),
    writeEvents,
  ],
  'pv-protection-controller': [rule('get list update watch', core, 'persistentvolumes'), writeEvents],
  'volumeattributesclass-protection-controller': [
    rule(read, core, 'persistentvolumeclaims'),
    rule(read, core, 'persistentvolumes'),
    rule('get list update watch', STORAGE, 'volumeattributesclasses'),
    writeEvents,
  ],
  'ttl-after-finished-controller': [rule('delete get list watch', BATCH, 'jobs'), writeEvents],
  'root-ca-cert-publisher': [rule('create update', core, 'configmaps'), writeEvents],
  'validatingadmissionpolicy-status-controller': [
    rule(read, 'admissionregistration.k8s.io', 'validatingadmissionpolicies'),
    rule('get patch update', 'admissionregistration.k8s.io', 'validatingadmissionpolicies/status'),
    writeEvents,
  ],
  podcertificaterequestcleaner: [rule('delete get list watch', CERTIFICATES, 'podcertificaterequests')],
  'kube-apiserver-serving-clustertrustbundle-publisher': [
    rule('attest', CERTIFICATES, 'signers', 'kubernetes.io/kube-apiserver-serving'),
    rule('create delete list update watch', CERTIFICATES, 'clustertrustbundles'),
    writeEvents,
  ],
  'storage-version-migrator-controller': [
    rule('list patch', '*', '*'),
    rule('get', 'apiextensions.k8s.io', 'customresourcedefinitions'),
    rule('patch', 'apiextensions.k8s.io', 'customresourcedefinitions/status'),
    rule('update', 'storagemigration.k8s.io', 'storageversionmigrations/status'),
  ],
  'legacy-service-account-token-cleaner': [
    rule('get', core, 'configmaps', 'kube-apiserver-legacy-service-account-token-tracking'),
    rule('delete patch', core, 'secrets'),
  ],
};

const controllers = Object.keys(rulesByController);

export const controllerRoles: readonly ClusterRole[] = controllers.map((name) =>
  clusterRole(`system:controller:${name}`, rulesByController[name] ?? []),
);

export const controllerBindings: readonly ClusterRoleBinding[] = controllers.map((name) =>
  clusterBinding(`system:controller:${name}`, [serviceAccount('kube-system', name)]),
);

/**
 * Without --use-service-account-credentials, all controllers run as system:kube-controller-manager. Upstream's role for
 * that user does not cover their work, so it is also bound to each controller's role, in bindings that can be removed
 * one by one.
 */
export const sharedIdentityBindings: readonly ClusterRoleBinding[] = [
  ...controllers.map((name) =>
    clusterBinding(
      `system:controller:${name}`,
      [user('system:kube-controller-manager')],
      `wherry:kube-controller-manager:${name}`,
    ),
  ),
  // Wherry's controller manager approves kubelet serving certificates; upstream leaves that to the administrator.
  clusterBinding(
    'system:certificates.k8s.io:kubelet-serving-approver',
    [user('system:kube-controller-manager')],
    'wherry:kube-controller-manager:kubelet-serving-approver',
  ),
];
