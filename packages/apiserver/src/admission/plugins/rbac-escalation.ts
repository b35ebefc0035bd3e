import { type ClusterRole, forbidden, notFound, type PolicyRule, type RoleBinding, resources } from '@wherry/api';
import { type Authorizer, resourceQuestion } from '../../auth/authorizer.ts';
import type { RbacAuthorizer } from '../../auth/rbac.ts';
import { describeRules, quotedList, uncovered } from '../../auth/rbac-rules.ts';
import { groups } from '../../auth/user.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../chain.ts';
import { changesOnlyCollection } from './gc-fields.ts';

const RBAC_GROUP = 'rbac.authorization.k8s.io';
const everything: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

/** Nobody gives rights that he does not have, unless he holds `escalate` on the role or `bind` for the binding. */
export function escalationCheck(rbac: RbacAuthorizer, authorizer: Authorizer, reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'RBACEscalation',
    resources: ['roles', 'clusterroles', 'rolebindings', 'clusterrolebindings'].map((name) => `${RBAC_GROUP}/${name}`),
    async validate(attributes) {
      const { stored, operation, user, object, old } = attributes;
      if (operation === 'DELETE' || user.groups.includes(groups.masters) || changesOnlyCollection(object, old)) {
        return;
      }
      if (stored.resource === 'roles' || stored.resource === 'clusterroles') {
        checkRole(attributes, rbac, authorizer);
      } else {
        await checkBinding(attributes, rbac, authorizer, reader);
      }
    },
  };
}

function checkRole(attributes: AdmissionAttributes, rbac: RbacAuthorizer, authorizer: Authorizer): void {
  const { stored, operation } = attributes;
  // As upstream, which looks at the URL: `escalate` on named roles does not make them.
  const name = operation === 'CREATE' ? '' : attributes.name;
  if (may(attributes, 'escalate', stored.resource, name, authorizer)) {
    return;
  }
  const role = attributes.object as ClusterRole;
  refuseUncovered(attributes, role.rules ?? [], rbac);
  const collects = [role, attributes.old as ClusterRole | undefined].some(
    (each) => (each?.aggregationRule?.clusterRoleSelectors ?? []).length > 0,
  );
  // It can gather anything, and keep others from taking away.
  if (collects && uncovered(rbac.rulesFor(attributes.user, '').rules, everything).length > 0) {
    throw forbidden(stored, nameOf(attributes), 'must have cluster-admin privileges to use the aggregationRule');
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
  if (may(attributes, 'bind', resource.resource, roleRef.name, authorizer)) {
    return;
  }
  // The role may have been made a moment ago.
  if ((await reader.readFresh(resource, namespace, roleRef.name)) === undefined) {
    throw notFound(resource, roleRef.name);
  }
  refuseUncovered(attributes, rbac.rulesOfRole(roleRef, namespace) ?? [], rbac);
}

function refuseUncovered(attributes: AdmissionAttributes, rules: readonly PolicyRule[], rbac: RbacAuthorizer): void {
  const { user, namespace, stored } = attributes;
  const held = rbac.rulesFor(user, namespace);
  const missing = uncovered(held.rules, rules);
  if (missing.length > 0) {
    const who = `user ${JSON.stringify(user.name)} (groups=${quotedList(user.groups)})`;
    const unknown = held.error === '' ? '' : `; resolution errors: [${held.error}]`;
    const text = `${who} is attempting to grant RBAC permissions not currently held:\n${describeRules(missing)}${unknown}`;
    throw forbidden(stored, nameOf(attributes), text);
  }
}

function may(
  attributes: AdmissionAttributes,
  verb: string,
  resource: string,
  name: string,
  authorizer: Authorizer,
): boolean {
  const { user, namespace } = attributes;
  const question = resourceQuestion(user, verb, { group: RBAC_GROUP, resource, namespace, name });
  return authorizer.authorize(question).kind === 'allow';
}

function nameOf({ object, name }: AdmissionAttributes): string {
  return object?.metadata?.name ?? name;
}
