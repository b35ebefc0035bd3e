import { type ConfigMap, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { getOrCreate } from '@wherry/presets/addons';
import { type OptionalAddon, optionalAddons } from '../state/disabled-addons.ts';
import { CLUSTER_INFO, type ClusterInfo, CONTENT_KEY, renderClusterInfo } from './cluster-info.ts';
import { type AddonContext, ensureAddon } from './manifests.ts';
import { removeAddon } from './remove-addon.ts';

/** The add-ons of every cluster, besides the optional ones. The other files in deploy/addons depend on flags of `up`. */
const standardAddons = ['network', 'node-bootstrap'];

/**
 * Creates the objects that every cluster has beyond those of the API server, and removes those of disabled add-ons.
 * Existing objects are not changed, except for the cluster-info ConfigMap, which follows the server's address and CA.
 */
export async function ensureAddons(
  context: AddonContext,
  client: ApiClient,
  info: ClusterInfo,
  disabled: readonly OptionalAddon[] = [],
): Promise<void> {
  await Promise.all([
    ...standardAddons.map((name) => ensureAddon(context, client, name)),
    ...optionalAddons.map((name) =>
      disabled.includes(name) ? removeAddon(context, client, name) : ensureAddon(context, client, name),
    ),
    publishClusterInfo(client, info, context.signal),
  ]);
}

async function publishClusterInfo(client: ApiClient, info: ClusterInfo, signal: AbortSignal): Promise<void> {
  const { name, namespace } = CLUSTER_INFO;
  const data = { [CONTENT_KEY]: renderClusterInfo(info) };
  const wanted: ConfigMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { namespace, name }, data };
  const found = await getOrCreate(client, resources.configmaps, wanted, signal);
  if (found.data?.[CONTENT_KEY] === data[CONTENT_KEY]) {
    return;
  }
  await client.patch(resources.configmaps, name, { data }, { namespace, signal });
}
