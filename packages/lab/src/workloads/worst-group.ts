import type { Node, Pod } from '@wherry/api';
import { nameOfNode } from '../steps/nodes.ts';

export interface WorstGroup {
  readonly nodes: readonly string[];
  /** The workloads that would lose more pods with another group. */
  readonly spared: readonly string[];
}

/**
 * Groups the nodes by a label's value, and returns the group whose loss does most harm. The criteria are, in order:
 * it is the worst group of an exposed workload, it takes all pods of the most workloads, and it is the worst group
 * of the most workloads.
 * @param ready the ready pods of each workload
 * @throws Error if no node has the label
 */
export function worstGroup(
  nodes: readonly Node[],
  key: string,
  ready: ReadonlyMap<string, readonly Pod[]>,
  exposed: readonly string[],
): WorstGroup {
  const labelled = nodes.filter(({ metadata }) => metadata?.labels?.[key] !== undefined);
  const groups = [...Map.groupBy(labelled, ({ metadata }) => metadata?.labels?.[key]).values()].map((group) =>
    group.map(nameOfNode),
  );
  const losses = [...ready].map(([workload, pods]) => {
    const byGroup = groups.map((names) => pods.filter(({ spec }) => names.includes(spec?.nodeName ?? '')).length);
    return { workload, count: pods.length, byGroup, most: Math.max(...byGroup) };
  });
  const ranked = groups.map((names, index) => {
    const atWorst = losses.filter(({ byGroup, most }) => most > 0 && byGroup[index] === most);
    const harm = [
      Number(atWorst.some(({ workload }) => exposed.includes(workload))),
      atWorst.filter(({ count, most }) => most === count).length,
      atWorst.length,
    ];
    const spared = losses.filter(({ byGroup, most }) => byGroup[index] !== most).map(({ workload }) => workload);
    return { nodes: names, spared, harm };
  });
  const [worst] = ranked.sort((a, b) => b.harm.map((value, at) => value - (a.harm[at] ?? 0)).find(Boolean) ?? 0);
  if (worst === undefined) {
    throw new Error(`no node has the label ${key}`);
  }
  return { nodes: worst.nodes, spared: worst.spared };
}
