// The namespaced roles and bindings, in kube-system and kube-public.
// Upstream: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/namespace_policy.go.
import type { Role, RoleBinding } from '@wherry/api';
import { binding, core, read, role, rule, serviceAccount, user, writeEvents } from './rule.ts';

const kubeSystem = 'kube-system';
const kubePublic = 'kube-public';

/** For the former leader election on a ConfigMap. The roles are kept because clients expect to find them. */
function leaderLocking(component: string): Role {
  return role(kubeSystem, `system::leader-locking-${component}`, [
    rule('watch', core, 'configmaps'),
    rule('get update', core, 'configmaps', component),
  ]);
}

export const namespacedRoles: readonly Role[] = [
  role(kubeSystem, 'extension-apiserver-authentication-reader', [
    rule(read, core, 'configmaps', 'extension-apiserver-authentication'),
  ]),
  role(kubeSystem, 'system:controller:bootstrap-signer', [rule(read, core, 'secrets')]),
  role(kubeSystem, 'system:controller:cloud-provider', [rule('create get list watch', core, 'configmaps')]),
  role(kubeSystem, 'system:controller:token-cleaner', [rule('delete get list watch', core, 'secrets'), writeEvents]),
  leaderLocking('kube-controller-manager'),
  leaderLocking('kube-scheduler'),
  role(kubePublic, 'system:controller:bootstrap-signer', [
    rule(read, core, 'configmaps'),
    rule('update', core, 'configmaps', 'cluster-info'),
    writeEvents,
  ]),
  // Cluster DNS does not run in a pod, so it publishes its own EndpointSlice for the kube-dns Service.
  role(kubeSystem, 'system:coredns', [
    rule('create delete get list patch update watch', 'discovery.k8s.io', 'endpointslices'),
  ]),
];

const controllerManager = user('system:kube-controller-manager');
const scheduler = user('system:kube-scheduler');

export const namespacedBindings: readonly RoleBinding[] = [
  binding(
    kubeSystem,
    'extension-apiserver-authentication-reader',
    [controllerManager, scheduler],
    'system::extension-apiserver-authentication-reader',
  ),
  binding(kubeSystem, 'system:controller:bootstrap-signer', [serviceAccount(kubeSystem, 'bootstrap-signer')]),
  binding(kubeSystem, 'system:controller:cloud-provider', [serviceAccount(kubeSystem, 'cloud-provider')]),
  binding(kubeSystem, 'system:controller:token-cleaner', [serviceAccount(kubeSystem, 'token-cleaner')]),
  binding(kubeSystem, 'system::leader-locking-kube-controller-manager', [
    controllerManager,
    serviceAccount(kubeSystem, 'kube-controller-manager'),
  ]),
  binding(kubeSystem, 'system::leader-locking-kube-scheduler', [
    scheduler,
    serviceAccount(kubeSystem, 'kube-scheduler'),
  ]),
  binding(kubePublic, 'system:controller:bootstrap-signer', [serviceAccount(kubeSystem, 'bootstrap-signer')]),
  binding(kubeSystem, 'system:coredns', [user('system:coredns')]),
  // The bootstrap signer runs as system:kube-controller-manager, like all of Wherry's controllers.
  binding(
    kubePublic,
    'system:controller:bootstrap-signer',
    [controllerManager],
    'wherry:kube-controller-manager:bootstrap-signer',
  ),
];
