import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding } from '@wherry/api';
import { byBytes } from '@wherry/formats';
import { type Describer, describeLabels } from './describer.ts';

export const describeRole: Describer<Role | ClusterRole> = (role, outline) => {
  outline.field('Name', role.metadata?.name);
  describeLabels(outline, role);
  const heading = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  outline.block('PolicyRule', (inner) => {
    inner.rows(heading, ruleRows(role.rules ?? []));
  });
};
/** Returns one row per resource, in kubectl's columns: resources, non-resource URLs, resource names, verbs. */
export function ruleRows(rules: readonly PolicyRule[]): readonly (readonly string[])[] {
  return compactRules(rules).map(({ group, type, urls, names, verbs }) => [
    qualified(group, type),
    `[${urls.join(' ')}]`,
    `[${names.join(' ')}]`,
    `[${verbs.join(' ')}]`,
  ]);
}

interface SimpleRule {
  readonly group: string;
  readonly type: string;
  readonly urls: readonly string[];
  readonly names: readonly string[];
  readonly verbs: readonly string[];
}

/** Splits rules into one per resource and name, and merges the verbs of equal ones. */
function compactRules(rules: readonly PolicyRule[]): readonly SimpleRule[] {
  const simple = new Map<string, SimpleRule>();
  for (const rule of rules) {
    const groups = rule.apiGroups ?? [];
    const types = groups.flatMap((group) => (rule.resources ?? []).map((type) => ({ group, type })));
    const names = rule.resourceNames ?? [];
    const parts: readonly Omit<SimpleRule, 'verbs'>[] = [
      ...types.flatMap((groupResource) =>
        (names.length === 0 ? [[]] : names.map((name) => [name])).map((resourceNames) => ({
          ...groupResource,
          urls: [],
          names: resourceNames,
        })),
      ),
      ...(rule.nonResourceURLs ?? []).map((url) => ({ group: '', type: '', urls: [url], names: [] })),
    ];
    for (const part of parts) {
      // kubectl merges no rules for URLs, and gives each of their verbs a row.
      if (part.urls.length > 0) {
        for (const verb of rule.verbs) {
          simple.set(String(simple.size), { ...part, verbs: [verb] });
        }
        continue;
      }
      const key = JSON.stringify(part);
      const before = simple.get(key)?.verbs ?? [];
      simple.set(key, { ...part, verbs: [...before, ...rule.verbs.filter((verb) => !before.includes(verb))] });
    }
  }
  return [...simple.values()].sort((a, b) => byBytes(sortKey(a), sortKey(b)));
}

/** kubectl sorts rules by their Go string form, which starts with the verbs. */
function sortKey({ group, type, urls, names, verbs }: SimpleRule): string {
  return `Verbs:[${verbs.join(' ')}],APIGroups:[${group}],Resources:[${type}],ResourceNames:[${names.join(' ')}],NonResourceURLs:[${urls.join(' ')}],`;
}

/** Returns a name such as `deployments.apps/scale`. */
function qualified(group: string, type: string): string {
  if (group === '') {
    return type;
  }
  const [plural = '', ...subresource] = type.split('/');
  return [`${plural}.${group}`, ...subresource].join('/');
}

export const describeBinding: Describer<RoleBinding | ClusterRoleBinding> = (binding, outline) => {
  const { roleRef, subjects = [] } = binding;
  outline.field('Name', binding.metadata?.name);
  describeLabels(outline, binding);
  outline.block('Role', (inner) => {
    inner.field('Kind', roleRef.kind).field('Name', roleRef.name);
  });
  const rows = subjects.map(({ kind, name, namespace = '' }) => [kind, name, namespace]);
  outline.block('Subjects', (inner) => {
    inner.rows(['Kind', 'Name', 'Namespace'], rows);
  });
};
