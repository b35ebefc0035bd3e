import type { Stored } from '@wherry/api';
import { type ClusterRole, labelSelectorMatches, type PolicyRule } from '@wherry/api';
import { canonicalJson } from '../../pods/template-hash.ts';

/** The rules of all selected roles, without duplicates; undefined if the aggregated role already has them. */
export function aggregatedRules(
  role: Stored<ClusterRole>,
  all: readonly Stored<ClusterRole>[],
): readonly PolicyRule[] | undefined {
  const selectors = role.aggregationRule?.clusterRoleSelectors;
  if (selectors === undefined) {
    return undefined;
  }
  const others = all
    .filter((other) => other.metadata.name !== role.metadata.name)
    .sort((left, right) => (left.metadata.name < right.metadata.name ? -1 : 1));
  const sources = selectors.flatMap((selector) =>
    others.filter((other) => labelSelectorMatches(selector, other.metadata.labels)),
  );
  const rules = new Map<string, PolicyRule>();
  for (const source of sources) {
    for (const rule of source.rules ?? []) {
      rules.set(canonicalJson(rule), rule);
    }
  }
  const wanted = [...rules.values()];
  return canonicalJson(wanted) === canonicalJson(role.rules ?? []) ? undefined : wanted;
}
