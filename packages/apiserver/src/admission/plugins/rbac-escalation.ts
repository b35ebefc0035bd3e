// Upstream: pkg/registry/rbac/escalation_check.go and pkg/registry/rbac/validation/rule.go, ConfirmNoEscalation.

import { type ClusterRole, forbidden, type PolicyRule, quote, type RoleBinding, resources } from '@wherry/api';
import { type Authorizer, forResource, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import type { RbacAuthorizer } from '../../auth/rbac.ts';
import { describeRules, permissionCount, quotedList, uncovered } from '../../auth/rbac-rules.ts';
import { groups } from '../../auth/user.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, type AdmissionPlugin, objectName } from '../chain.ts';
import { changesOnlyGcFields } from './gc-fields.ts';

const RBAC_GROUP = 'rbac.authorization.k8s.io';
const clusterAdminRules: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

/**
 * Prevents privilege escalation: users can grant only permissions that they hold, unless they have `escalate` or
 * `bind`.
 */
export function escalationCheck(rbac: RbacAuthorizer, authorizer: Authorizer, reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'RBACEscalation',
    resources: ['roles', 'clusterroles', 'rolebindings', 'clusterrolebindings'].map((name) => `${RBAC_GROUP}/${name}`),
    async validate(attributes) {
      const { storedKind, operation, user } = attributes;
      if (operation === 'DELETE' || user.groups.includes(groups.masters) || changesOnlyGcFields(attributes)) {
        return;
      }
      if (storedKind.resource === 'roles' || storedKind.resource === 'clusterroles') {
        await retryUntilWebhooksAnswer(authorizer, () => checkRole(attributes, rbac, authorizer));
      } else {
        await retryUntilWebhooksAnswer(authorizer, () => checkBinding(attributes, rbac, authorizer, reader));
      }
    },
  };
}

function checkRole(attributes: AdmissionAttributes, rbac: RbacAuthorizer, authorizer: Authorizer): void {
  const { storedKind } = attributes;
  // Upstream takes the name from the URL, so `escalate` on named roles does not cover creating them by a POST.
  const name = attributes.context?.info.name ?? '';
  if (isAuthorized(attributes, 'escalate', storedKind.resource, name, authorizer)) {
    return;
  }
  const role = attributes.object as ClusterRole;
  confirmNoEscalation(attributes, role.rules ?? [], rbac);
  const aggregates = [role, attributes.old as ClusterRole | undefined].some(
    (each) => (each?.aggregationRule?.clusterRoleSelectors ?? []).length > 0,
  );
  // An aggregationRule can collect any permission, and removing one can take permissions from others.
  if (aggregates && uncovered(rbac.rulesFor(attributes.user, '').rules, clusterAdminRules).length > 0) {
    const text = 'must have cluster-admin privileges to use the aggregationRule';
    throw forbidden(storedKind, objectName(attributes), text);
  }
}

async function checkBinding(
  attributes: AdmissionAttributes,
  rbac: RbacAuthorizer,
  authorizer: Authorizer,
  reader: ObjectReader,
): Promise<void> {
  const { roleRef } = attributes.object as RoleBinding;
  const resource = roleRef.kind === 'ClusterRole' ? resources.clusterroles : resources.roles;
  const namespace = resource.namespaced ? attributes.namespace : '';
  if (isAuthorized(attributes, 'bind', resource.resource, roleRef.name, authorizer)) {
    return;
  }
  // The role may have been created a moment ago.
  await reader.readExisting(resource, namespace, roleRef.name);
  confirmNoEscalation(attributes, rbac.rulesOfRole(roleRef, namespace) ?? [], rbac);
}

/** The limit on the single permissions in a role, each of which is compared with the user's rules. */
const PERMISSIONS_MAX = 100_000;

function confirmNoEscalation(
  attributes: AdmissionAttributes,
  rules: readonly PolicyRule[],
  rbac: RbacAuthorizer,
): void {
  const { user, namespace, storedKind } = attributes;
  if (permissionCount(rules) > PERMISSIONS_MAX) {
    const text = `granting more than ${PERMISSIONS_MAX} combinations of verb, group, resource and name needs the verb escalate or bind`;
    throw forbidden(storedKind, objectName(attributes), text);
  }
  const held = rbac.rulesFor(user, namespace);
  const missing = uncovered(held.rules, rules);
  if (missing.length > 0) {
    const userText = `user ${quote(user.name)} (groups=${quotedList(user.groups)})`;
    const resolutionErrors = held.error === '' ? '' : `; resolution errors: [${held.error}]`;
    const text = `${userText} is attempting to grant RBAC permissions not currently held:\n${describeRules(missing)}${resolutionErrors}`;
    throw forbidden(storedKind, objectName(attributes), text);
  }
}

function isAuthorized(
  attributes: AdmissionAttributes,
  verb: string,
  resource: string,
  name: string,
  authorizer: Authorizer,
): boolean {
  const { user, namespace } = attributes;
  const check = forResource(user, verb, { group: RBAC_GROUP, resource, namespace, name });
  return authorizer.authorize(check).kind === 'allow';
}
