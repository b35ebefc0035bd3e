// What only the running cluster can tell about the names in conditions.
import { suggest } from '@wherry/formats';
import { changesCluster, mayCreateNode } from '../experiments/check-conditions.ts';
import { allSteps, type Condition, type Step } from '../experiments/experiment.ts';
import type { Member } from '../members/member.ts';
import { daemonsNamed, needsOfCondition, notOneDaemon } from './conditions.ts';

export interface ClusterAtStart {
  readonly members: readonly Member[];
  readonly nodes: readonly string[];
  readonly isSimulated: boolean;
}

/** @returns the first required step whose condition this cluster can never meet, and why */
export function impossibleStep(
  steps: readonly Step[],
  cluster: ClusterAtStart,
): { readonly step: Step; readonly problem: string } | undefined {
  const all = allSteps(steps);
  for (const step of all) {
    const problem = 'condition' in step && step.optional !== true ? problemOf(step.condition, all, cluster) : undefined;
    if (problem !== undefined) {
      return { step, problem };
    }
  }
  return undefined;
}

function problemOf(condition: Condition, steps: readonly Step[], cluster: ClusterAtStart): string | undefined {
  if (needsOfCondition(condition).includes('simulation') && !cluster.isSimulated) {
    return 'it needs --simulate';
  }
  if (changesCluster(steps)) {
    return undefined;
  }
  if (condition.kind === 'daemon' && !condition.daemon.includes('{{')) {
    const found = daemonsNamed(condition.daemon, cluster.members);
    return found.length === 1 ? undefined : notOneDaemon(condition.daemon, cluster.members);
  }
  const named =
    condition.kind === 'pods'
      ? [condition.onNode, condition.notOnNode]
      : [condition.kind === 'node' ? condition.node : undefined];
  const unknown = named.find(
    (name) => name !== undefined && !cluster.nodes.includes(name) && !mayCreateNode(steps, name),
  );
  return unknown && `the cluster has no node "${unknown}"${suggest(unknown, cluster.nodes)}`;
}
