// The RBAC objects of a new cluster. They are upstream's, except those named `wherry:*` and `system:coredns`.
// Upstream: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go.

import { componentBindings, componentRoles } from './components.ts';
import { controllerBindings, controllerRoles, sharedIdentityBindings } from './controllers.ts';
import { namespacedBindings, namespacedRoles } from './namespaces.ts';
import { userBindings, userRoles } from './users.ts';

export const bootstrapPolicy = {
  clusterRoles: [...userRoles, ...componentRoles, ...controllerRoles],
  clusterRoleBindings: [...userBindings, ...componentBindings, ...controllerBindings, ...sharedIdentityBindings],
  roles: namespacedRoles,
  roleBindings: namespacedBindings,
};
