// The roles of control plane and node components.
// Upstream: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go.
import type { ClusterRole, ClusterRoleBinding } from '@wherry/api';
import {
  apps,
  clusterBinding,
  clusterRole,
  core,
  group,
  read,
  readWrite,
  rule,
  urls,
  user,
  writeEvents,
} from './rule.ts';

const COORDINATION = 'coordination.k8s.io';
const CERTIFICATES = 'certificates.k8s.io';
const STORAGE = 'storage.k8s.io';
const RESOURCE = 'resource.k8s.io';

const reviewTokens = rule('create', 'authentication.k8s.io', 'tokenreviews');
const reviewAccess = rule('create', 'authorization.k8s.io', 'subjectaccessreviews');

function approver(signer: string): ClusterRole {
  const role = `system:certificates.k8s.io:${signer.slice('kubernetes.io/'.length)}-approver`;
  return clusterRole(role, [rule('approve', CERTIFICATES, 'signers', signer)]);
}

export const componentRoles: readonly ClusterRole[] = [
  // This role has no subjects when the Node authorizer runs, which limits each kubelet to what its own pods need.
  clusterRole('system:node', [
    reviewTokens,
    rule('create', 'authorization.k8s.io', 'localsubjectaccessreviews subjectaccessreviews'),
    rule(read, core, 'services'),
    rule('create get list watch', core, 'nodes'),
    rule('patch update', core, 'nodes/status'),
    rule('patch update', core, 'nodes'),
    writeEvents,
    rule(read, core, 'pods'),
    rule('create delete', core, 'pods'),
    rule('patch update', core, 'pods/status'),
    rule('create', core, 'pods/eviction'),
    rule(read, core, 'configmaps secrets'),
    rule('get', core, 'persistentvolumeclaims persistentvolumes'),
    rule('get', core, 'endpoints'),
    rule('create get list watch', CERTIFICATES, 'certificatesigningrequests'),
    rule('create delete get patch update', COORDINATION, 'leases'),
    rule('get', STORAGE, 'volumeattachments'),
    rule('get patch update', core, 'persistentvolumeclaims/status'),
    rule('create', core, 'serviceaccounts/token'),
    rule(read, STORAGE, 'csidrivers'),
    rule('create delete get patch update', STORAGE, 'csinodes'),
    rule(read, 'node.k8s.io', 'runtimeclasses'),
    rule('get', RESOURCE, 'resourceclaims'),
    rule('deletecollection', RESOURCE, 'resourceslices'),
    rule(read, CERTIFICATES, 'clustertrustbundles'),
    rule('create get list watch', CERTIFICATES, 'podcertificaterequests'),
    rule('get', core, 'serviceaccounts'),
  ]),
  clusterRole('system:node-problem-detector', [
    rule('get', core, 'nodes'),
    rule('patch', core, 'nodes/status'),
    writeEvents,
  ]),
  clusterRole('system:kubelet-api-admin', [
    rule(read, core, 'nodes'),
    rule('proxy', core, 'nodes'),
    rule('*', core, 'nodes/log nodes/metrics nodes/proxy nodes/stats'),
    rule('*', core, 'nodes/configz nodes/healthz nodes/pods'),
  ]),
  clusterRole('system:node-bootstrapper', [rule('create get list watch', CERTIFICATES, 'certificatesigningrequests')]),
  clusterRole('system:auth-delegator', [reviewTokens, reviewAccess]),
  clusterRole('system:kube-aggregator', [rule(read, core, 'endpoints services')]),
  clusterRole('system:kube-controller-manager', [
    writeEvents,
    rule('create', COORDINATION, 'leases'),
    rule('get update', COORDINATION, 'leases', 'kube-controller-manager'),
    rule('create', core, 'secrets serviceaccounts'),
    rule('delete', core, 'secrets'),
    rule('get', core, 'configmaps namespaces secrets serviceaccounts'),
    rule('update', core, 'secrets serviceaccounts'),
    reviewTokens,
    reviewAccess,
    rule('list watch', '*', '*'),
    rule('create', core, 'serviceaccounts/token'),
  ]),
  clusterRole('system:kube-dns', [rule('list watch', core, 'endpoints services')]),
  clusterRole('system:coredns', [
    rule('list watch', core, 'namespaces services'),
    rule('list watch', 'discovery.k8s.io', 'endpointslices'),
  ]),
  clusterRole('system:persistent-volume-provisioner', [
    rule('create delete get list watch', core, 'persistentvolumes'),
    rule('get list update watch', core, 'persistentvolumeclaims'),
    rule(read, STORAGE, 'storageclasses'),
    rule('watch', core, 'events'),
    writeEvents,
  ]),
  clusterRole('system:certificates.k8s.io:certificatesigningrequests:nodeclient', [
    rule('create', CERTIFICATES, 'certificatesigningrequests/nodeclient'),
  ]),
  clusterRole('system:certificates.k8s.io:certificatesigningrequests:selfnodeclient', [
    rule('create', CERTIFICATES, 'certificatesigningrequests/selfnodeclient'),
  ]),
  approver('kubernetes.io/kube-apiserver-client'),
  approver('kubernetes.io/kube-apiserver-client-kubelet'),
  approver('kubernetes.io/kubelet-serving'),
  approver('kubernetes.io/legacy-unknown'),
  clusterRole('system:volume-scheduler', [
    rule('get list patch update watch', core, 'persistentvolumes'),
    rule(read, STORAGE, 'storageclasses'),
    rule('get list patch update watch', core, 'persistentvolumeclaims'),
  ]),
  clusterRole('system:service-account-issuer-discovery', [
    urls(
      'get',
      '/.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/',
    ),
  ]),
  clusterRole('system:node-proxier', [
    rule('list watch', core, 'endpoints services'),
    rule(read, core, 'nodes'),
    writeEvents,
    rule('list watch', 'networking.k8s.io', 'servicecidrs'),
    rule('list watch', 'discovery.k8s.io', 'endpointslices'),
  ]),
  clusterRole('system:kube-scheduler', [
    writeEvents,
    rule('create', COORDINATION, 'leases'),
    rule('get list update watch', COORDINATION, 'leases', 'kube-scheduler'),
    rule(readWrite, COORDINATION, 'leasecandidates'),
    rule(read, core, 'nodes'),
    rule('delete get list watch', core, 'pods'),
    rule('create', core, 'bindings pods/binding'),
    rule('patch update', core, 'pods/status'),
    rule(read, core, 'replicationcontrollers services'),
    rule(read, apps, 'replicasets'),
    rule(read, 'apps', 'statefulsets'),
    rule(read, 'policy', 'poddisruptionbudgets'),
    rule(read, core, 'persistentvolumeclaims persistentvolumes'),
    reviewTokens,
    reviewAccess,
    rule(read, STORAGE, 'csinodes'),
    rule(read, STORAGE, 'volumeattachments'),
    rule(read, core, 'namespaces'),
    rule(read, STORAGE, 'csidrivers'),
    rule(read, STORAGE, 'csistoragecapacities'),
    rule(read, RESOURCE, 'deviceclasses'),
    rule('get list patch update watch', RESOURCE, 'resourceclaims'),
    rule('get list patch update watch', RESOURCE, 'resourceclaims/status'),
    rule('update', core, 'pods/finalizers'),
    rule(read, RESOURCE, 'resourceslices'),
    rule('create delete', RESOURCE, 'resourceclaims'),
    rule(read, RESOURCE, 'devicetaintrules'),
    rule('patch update', RESOURCE, 'resourceclaims/binding'),
  ]),
  clusterRole('system:cluster-trust-bundle-discovery', [rule(read, CERTIFICATES, 'clustertrustbundles')]),
];

const scheduler = user('system:kube-scheduler');

export const componentBindings: readonly ClusterRoleBinding[] = [
  clusterBinding('system:node-proxier', [user('system:kube-proxy')]),
  clusterBinding('system:kube-controller-manager', [user('system:kube-controller-manager')]),
  clusterBinding('system:kube-dns', [{ kind: 'ServiceAccount', name: 'kube-dns', namespace: 'kube-system' }]),
  clusterBinding('system:kube-scheduler', [scheduler]),
  clusterBinding('system:volume-scheduler', [scheduler]),
  clusterBinding('system:service-account-issuer-discovery', [group('system:serviceaccounts')]),
  clusterBinding('system:cluster-trust-bundle-discovery', [group('system:serviceaccounts')]),
  clusterBinding('system:node', []),
  // kubeadm creates the equivalents of these two. Here the server does, for the identities that `wherry up` issues.
  clusterBinding('system:coredns', [user('system:coredns')]),
  clusterBinding(
    'system:kubelet-api-admin',
    [user('kube-apiserver-kubelet-client')],
    'wherry:apiserver-kubelet-client',
  ),
];
