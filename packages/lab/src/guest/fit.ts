// Whether an experiment fits a running cluster that it did not make.
import type { Cluster } from '../cluster/cluster.ts';
import type { Experiment } from '../experiments/experiment.ts';
import type { DaemonState } from '../members/member.ts';
import { needsOf, type Obstacle } from '../needs/needs.ts';

const NODE_NAME = /(?<![\w-])((?:kubelet-|proxy-)?)(node-[1-9]\d*)(?![\w-])/g;

/** @returns the first thing that its kind of cluster can do, and that this cluster does not let a guest do */
export async function obstacleForGuest(cluster: Cluster, experiment: Experiment): Promise<Obstacle | undefined> {
  for (const [subject, need] of needsOf(experiment)) {
    const reason = await cluster.whyNotForGuest?.(need);
    if (reason !== undefined) {
      return { subject, reason };
    }
  }
  return undefined;
}

/**
 * A file calls its nodes `node-1`, `node-2` and so on. If no node of the cluster is called so, those names stand for its
 * workers in the order of their names.
 * @returns the cluster's names by those of a file
 */
export function nodeStandIns(daemons: readonly DaemonState[]): ReadonlyMap<string, string> {
  const controlPlanes = daemons.flatMap(({ kind, machine }) => (kind === 'apiserver' ? (machine ?? []) : []));
  const nodes = daemons.flatMap(({ kind, node }) => (kind === 'kubelet' ? (node ?? []) : []));
  const workers = nodes.filter((node) => !controlPlanes.includes(node));
  const sorted = workers.toSorted(new Intl.Collator('en', { numeric: true }).compare);
  const hasOwnNames = nodes.some((node) => /^node-\d+$/.test(node));
  return new Map(hasOwnNames ? [] : sorted.map((node, index) => [`node-${index + 1}`, node]));
}

/** @param text of an experiment's file */
export function withNodeNames(text: string, standIns: ReadonlyMap<string, string>): string {
  return text.replace(NODE_NAME, (_, daemon: string, node: string) => daemon + (standIns.get(node) ?? node));
}
