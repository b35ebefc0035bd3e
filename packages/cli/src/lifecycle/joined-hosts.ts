import { resources } from '@wherry/api';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import type { ClusterConfig } from '../state/config.ts';
import { migrateBindAddress } from '../state/migrate.ts';
import { withAdminClient } from './wait.ts';

const LIST_MS_MAX = 30_000;

/** For a cluster that has no bind address recorded. It asks the cluster's API, which must run. */
export async function neededBindAddress(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig,
): Promise<string> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(LIST_MS_MAX)]);
  const { items } = await withAdminClient(layout, (client) => client.list(resources.nodes, { signal }));
  return migrateBindAddress(config, items);
}
