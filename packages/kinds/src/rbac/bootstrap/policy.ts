// What a new cluster finds in RBAC. The roles and bindings are upstream's; ours are named `wherry:` or system:coredns.

import type { BootstrapPolicy } from '../../strategy/strategy.ts';
import { componentBindings, componentRoles, nodesBinding } from './components.ts';
import { controllerBindings, controllerRoles, sharedIdentityBindings } from './controllers.ts';
import { namespacedBindings, namespacedRoles } from './namespaces.ts';
import { peopleBindings, peopleRoles } from './users.ts';

export const bootstrapPolicy: BootstrapPolicy = {
  clusterRoles: [...peopleRoles, ...componentRoles, ...controllerRoles],
  clusterRoleBindings: [...peopleBindings, ...componentBindings, ...controllerBindings, ...sharedIdentityBindings],
  roles: namespacedRoles,
  roleBindings: namespacedBindings,
  withoutNodeAuthorizer: [nodesBinding],
};
