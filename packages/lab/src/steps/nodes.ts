// The nodes that an experiment chooses by their labels, and the zones that it gives them.
import { type Node, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Random } from '@wherry/daemon';
import type { NodeChoice } from '../experiments/experiment.ts';

export const ZONE_LABEL = 'topology.kubernetes.io/zone';

export const nameOfNode = ({ metadata }: Node): string => metadata?.name ?? '';

/**
 * Returns the matching nodes in the order of their numbers.
 * @throws Error if there is none
 */
export async function nodesMatching(client: ApiClient, selector = '', signal?: AbortSignal): Promise<readonly Node[]> {
  const { items } = await client.list(resources.nodes, { labelSelector: selector, ...(signal && { signal }) });
  if (items.length === 0) {
    throw new Error(selector === '' ? 'the cluster has no nodes' : `no node matches "${selector}"`);
  }
  return items.toSorted((a, b) => nameOfNode(a).localeCompare(nameOfNode(b), 'en', { numeric: true }));
}

/**
 * With one seed, a larger count has all the nodes of a smaller one.
 * @throws Error if there are too few
 */
export function chooseNodes(names: readonly string[], { count }: NodeChoice, random: Random): readonly string[] {
  if (count === undefined) {
    return names;
  }
  if (count > names.length) {
    throw new Error(`"count" is ${count}, but only ${names.length} nodes match`);
  }
  const ranked = names.map((name) => ({ name, rank: random.next() })).sort((a, b) => a.rank - b.rank);
  const chosen = new Set(ranked.slice(0, count).map(({ name }) => name));
  return names.filter((name) => chosen.has(name));
}

/** Gives a zone to each node that has none. */
export async function giveZones(client: ApiClient, zones: number): Promise<void> {
  const nodes = await nodesMatching(client);
  const names = nodes.filter(({ metadata }) => metadata?.labels?.[ZONE_LABEL] === undefined).map(nameOfNode);
  for (const [index, name] of names.entries()) {
    const labels = { [ZONE_LABEL]: `zone-${(index % zones) + 1}` };
    await client.patch(resources.nodes, name, { metadata: { labels } }, { type: 'merge' });
  }
}
