// The namespaced roles and bindings, in kube-system and kube-public.
// Upstream: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/namespace_policy.go.
import type { Role, RoleBinding } from '@wherry/api';
import { binding, core, read, role, rule, serviceAccount, user, writeEvents } from './rule.ts';

const KUBE_SYSTEM = 'kube-system';
const KUBE_PUBLIC = 'kube-public';

/** A component's ClusterRole allows its own Lease too. With this role it stays the leader if that binding is lost. */
function leaderLocking(component: string): Role {
  return role(KUBE_SYSTEM, `system::leader-locking-${component}`, [
    rule('create get list update watch', 'coordination.k8s.io', 'leases'),
    rule('create get list update watch', 'coordination.k8s.io', 'leasecandidates'),
  ]);
}

export const namespacedRoles: readonly Role[] = [
  role(KUBE_SYSTEM, 'extension-apiserver-authentication-reader', [
    rule(read, core, 'configmaps', 'extension-apiserver-authentication'),
  ]),
  role(KUBE_SYSTEM, 'system:controller:bootstrap-signer', [rule(read, core, 'secrets')]),
  role(KUBE_SYSTEM, 'system:controller:cloud-provider', [rule('create get list watch', core, 'configmaps')]),
  role(KUBE_SYSTEM, 'system:controller:token-cleaner', [rule('delete get list watch', core, 'secrets'), writeEvents]),
  leaderLocking('kube-controller-manager'),
  leaderLocking('kube-scheduler'),
  role(KUBE_PUBLIC, 'system:controller:bootstrap-signer', [
    rule(read, core, 'configmaps'),
    rule('update', core, 'configmaps', 'cluster-info'),
    writeEvents,
  ]),
  // Cluster DNS does not run in a pod, so it publishes its own EndpointSlice for the kube-dns Service.
  role(KUBE_SYSTEM, 'system:coredns', [
    rule('create delete get list patch update watch', 'discovery.k8s.io', 'endpointslices'),
  ]),
];

const controllerManager = user('system:kube-controller-manager');
const scheduler = user('system:kube-scheduler');

export const namespacedBindings: readonly RoleBinding[] = [
  binding(
    KUBE_SYSTEM,
    'extension-apiserver-authentication-reader',
    [controllerManager, scheduler],
    'system::extension-apiserver-authentication-reader',
  ),
  binding(KUBE_SYSTEM, 'system:controller:bootstrap-signer', [serviceAccount(KUBE_SYSTEM, 'bootstrap-signer')]),
  binding(KUBE_SYSTEM, 'system:controller:cloud-provider', [serviceAccount(KUBE_SYSTEM, 'cloud-provider')]),
  binding(KUBE_SYSTEM, 'system:controller:token-cleaner', [serviceAccount(KUBE_SYSTEM, 'token-cleaner')]),
  binding(KUBE_SYSTEM, 'system::leader-locking-kube-controller-manager', [
    controllerManager,
    serviceAccount(KUBE_SYSTEM, 'kube-controller-manager'),
    serviceAccount(KUBE_SYSTEM, 'leader-election-controller'),
  ]),
  binding(KUBE_SYSTEM, 'system::leader-locking-kube-scheduler', [
    scheduler,
    serviceAccount(KUBE_SYSTEM, 'kube-scheduler'),
  ]),
  binding(KUBE_PUBLIC, 'system:controller:bootstrap-signer', [serviceAccount(KUBE_SYSTEM, 'bootstrap-signer')]),
  binding(KUBE_SYSTEM, 'system:coredns', [user('system:coredns')]),
  // Without --use-service-account-credentials, the bootstrap signer runs as system:kube-controller-manager.
  binding(
    KUBE_PUBLIC,
    'system:controller:bootstrap-signer',
    [controllerManager],
    'wherry:kube-controller-manager:bootstrap-signer',
  ),
];
