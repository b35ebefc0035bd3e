// Upstream: plugin/pkg/auth/authorizer/rbac/rbac.go.
import {
  type ClusterRole,
  labelSelectorMatches,
  type PolicyRule,
  quote,
  type RoleBinding,
  type RoleRef,
  resources,
  type Stored,
  type Subject,
} from '@wherry/api';
import { getOrInsert } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';
import {
  type AuthorizationAttributes,
  type Authorizer,
  aggregated,
  type Decision,
  type EffectiveRules,
} from './authorizer.ts';
import { ruleAllows } from './rbac-rules.ts';
import { serviceAccountUser, type UserInfo } from './user.ts';

interface Grant {
  readonly roleRef: RoleRef;
  readonly namespace: string;
  /** The reason of a decision that it allows. */
  readonly reason: string;
}

/** Service accounts are among the users. */
type GrantsBySubject = Readonly<Record<'users' | 'groups', Map<string, Grant[]>>>;

/**
 * RBAC over the watch cache. Bindings are indexed by subject, and the index is rebuilt after a change, which is rare.
 * Roles are read on demand.
 */
export class RbacAuthorizer implements Authorizer {
  readonly #reader: ObjectReader;
  #cluster: GrantsBySubject | undefined;
  #namespaced: Map<string, GrantsBySubject> | undefined;
  /** Rules of aggregated cluster roles. */
  readonly #aggregated = new Map<string, readonly PolicyRule[]>();

  constructor(reader: ObjectReader) {
    this.#reader = reader;
    reader.onChange(resources.clusterroles, () => this.#aggregated.clear());
    reader.onChange(resources.clusterrolebindings, () => {
      this.#cluster = undefined;
    });
    reader.onChange(resources.rolebindings, () => {
      this.#namespaced = undefined;
    });
  }

  authorize(attributes: AuthorizationAttributes): Decision {
    const missing: string[] = [];
    for (const grant of this.#grants(attributes.user, attributes.namespace)) {
      const rules = this.rulesOfRole(grant.roleRef, grant.namespace);
      if (rules === undefined) {
        missing.push(missingText(grant));
      } else if (rules.some((rule) => ruleAllows(rule, attributes))) {
        return { kind: 'allow', reason: grant.reason };
      }
    }
    return { kind: 'noOpinion', reason: missing.length === 0 ? '' : `RBAC: ${aggregated(missing)}` };
  }

  rulesFor(user: UserInfo, namespace: string): EffectiveRules {
    const rules: PolicyRule[] = [];
    const errors: string[] = [];
    for (const grant of this.#grants(user, namespace)) {
      const found = this.rulesOfRole(grant.roleRef, grant.namespace);
      if (found === undefined) {
        errors.push(missingText(grant));
      } else {
        rules.push(...found);
      }
    }
    return { rules, incomplete: false, error: aggregated(errors) };
  }

  /** Rules of a role by reference; undefined if there is no such role. */
  rulesOfRole(roleRef: RoleRef, namespace: string): readonly PolicyRule[] | undefined {
    if (roleRef.kind !== 'ClusterRole') {
      const role = this.#reader.read(resources.roles, namespace, roleRef.name);
      return role === undefined ? undefined : (role.rules ?? []);
    }
    const role = this.#reader.read(resources.clusterroles, '', roleRef.name);
    if (role?.aggregationRule === undefined) {
      return role === undefined ? undefined : (role.rules ?? []);
    }
    const rules = this.#aggregated.get(roleRef.name) ?? this.#aggregate(role);
    this.#aggregated.set(roleRef.name, rules);
    return rules;
  }

  /** Resolves an aggregationRule directly, so that it takes effect without waiting for the aggregation controller. */
  #aggregate(role: ClusterRole): readonly PolicyRule[] {
    // Roles may select each other, so each is visited once. Iterating a Map also visits the entries added meanwhile.
    const reached = new Map([[role.metadata?.name, role]]);
    for (const { aggregationRule } of reached.values()) {
      const selectors = aggregationRule?.clusterRoleSelectors ?? [];
      if (selectors.length === 0) {
        continue;
      }
      for (const other of this.#reader.all(resources.clusterroles)) {
        const { name, labels } = other.metadata;
        if (selectors.some((selector) => labelSelectorMatches(selector, labels))) {
          reached.set(name, other);
        }
      }
    }
    return [...reached.values()].flatMap(({ rules }) => rules ?? []);
  }

  #grants(user: UserInfo, namespace: string): readonly Grant[] {
    this.#cluster ??= indexBySubject(this.#reader.all(resources.clusterrolebindings));
    const grants = grantsOf(this.#cluster, user);
    if (namespace === '') {
      return grants;
    }
    this.#namespaced ??= indexByNamespace(this.#reader.all(resources.rolebindings));
    const inNamespace = this.#namespaced.get(namespace);
    return inNamespace === undefined ? grants : grants.concat(grantsOf(inNamespace, user));
  }
}

function indexByNamespace(bindings: Iterable<Stored<RoleBinding>>): Map<string, GrantsBySubject> {
  const byNamespace = Map.groupBy(bindings, ({ metadata }) => metadata.namespace ?? '');
  return new Map([...byNamespace].map(([namespace, members]) => [namespace, indexBySubject(members, namespace)]));
}

/** @param namespace '' for ClusterRoleBindings */
function indexBySubject(bindings: Iterable<Stored<RoleBinding>>, namespace = ''): GrantsBySubject {
  const index: GrantsBySubject = { users: new Map(), groups: new Map() };
  for (const { metadata, roleRef, subjects } of bindings) {
    const binding =
      namespace === '' ? `ClusterRoleBinding "${metadata.name}"` : `RoleBinding "${metadata.name}/${namespace}"`;
    for (const subject of subjects ?? []) {
      const reason = `RBAC: allowed by ${binding} of ${roleRef.kind} "${roleRef.name}" to ${subjectText(subject, namespace)}`;
      const byName = subject.kind === 'Group' ? index.groups : index.users;
      getOrInsert(byName, subjectName(subject, namespace), () => []).push({ roleRef, namespace, reason });
    }
  }
  return index;
}

function subjectName(subject: Subject, namespace: string): string {
  return subject.kind === 'ServiceAccount'
    ? serviceAccountUser(subject.namespace ?? namespace, subject.name)
    : subject.name;
}

function subjectText(subject: Subject, namespace: string): string {
  return subject.kind === 'ServiceAccount'
    ? `ServiceAccount "${subject.name}/${subject.namespace ?? namespace}"`
    : `${subject.kind} "${subject.name}"`;
}

function grantsOf({ users, groups }: GrantsBySubject, user: UserInfo): readonly Grant[] {
  let grants: readonly Grant[] = users.get(user.name) ?? [];
  for (const group of user.groups) {
    const more = groups.get(group);
    if (more !== undefined) {
      grants = grants.concat(more);
    }
  }
  return grants;
}

function missingText(grant: Grant): string {
  const { kind, name } = grant.roleRef;
  return `${kind.toLowerCase()}.rbac.authorization.k8s.io ${quote(name)} not found`;
}
