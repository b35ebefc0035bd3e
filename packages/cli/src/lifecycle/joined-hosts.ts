// An earlier release listened on all addresses unasked. Its cluster stays so only if a host has joined it.
import { type Node, resources } from '@wherry/api';
import type { Context } from '../context/context.ts';
import { ALL_ADDRESSES, LOOPBACK } from '../specs/addresses.ts';
import { type ClusterConfig, nodeNames } from '../state/config.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { withAdminClient } from './wait.ts';

const LIST_MS_MAX = 30_000;

/** Asks the cluster's API, which must run. */
export async function neededBindAddress(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig,
): Promise<string> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(LIST_MS_MAX)]);
  const { items } = await withAdminClient(layout, (client) => client.list(resources.nodes, { signal }));
  return items.some((node) => isOfOtherHost(node, config)) ? ALL_ADDRESSES : LOOPBACK;
}

/** Hollow nodes have addresses of loopback, and a Node that a test has made has usually none. */
export function isOfOtherHost({ metadata, status }: Node, config: Pick<ClusterConfig, 'nodes'>): boolean {
  const addresses = (status?.addresses ?? []).filter(({ type }) => type.endsWith('IP'));
  const isElsewhere = addresses.some(({ address }) => !/^(127\.|::1$)/.test(address));
  return isElsewhere && !nodeNames(config).includes(metadata?.name ?? '');
}
