import { resources } from '@wherry/api';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { hintFor } from '@wherry/presets';
import { ALL_ADDRESSES } from '../../specs/addresses.ts';
import type { ClusterConfig, UpFlags } from '../../state/config.ts';
import { readCheckedConfig } from '../../state/config-schema.ts';
import { migrateBindAddress } from '../../state/migrate.ts';
import { requireConfig, writeConfig } from '../../state/stored-config.ts';
import { withAdminClient } from '../wait.ts';
import type { Startup } from './startup.ts';

const LIST_MS_MAX = 30_000;

/** Whether the cluster is of a release that recorded no bind address, and the user has given none. */
export function lacksBindAddress(layout: ClusterLayout, flags: UpFlags): boolean {
  const recorded = readCheckedConfig(layout);
  return recorded !== undefined && (flags.bindAddress ?? recorded.bindAddress) === undefined;
}

/**
 * A cluster without a recorded bind address stays open only if a host has joined it, which only its API knows.
 * @returns undefined if the API does not answer. The cluster then starts on loopback
 */
export function askBindAddress({ context, layout }: Startup): Promise<string | undefined> {
  return neededBindAddress(context, layout, requireConfig(layout)).catch(() => undefined);
}

/** Records the bind address of such a cluster once it runs. It may be another one than the cluster has started with. */
export async function recordBindAddress(
  { context, layout, progress }: Startup,
  started: ClusterConfig,
): Promise<ClusterConfig> {
  const bindAddress = started.bindAddress ?? (await neededBindAddress(context, layout, started));
  const config = { ...started, bindAddress };
  await writeConfig(layout, config);
  if (bindAddress !== ALL_ADDRESSES) {
    const cure = hintFor(layout, `up --bind-address ${ALL_ADDRESSES}`);
    progress.note(`no host has joined, so the cluster listens only on this computer: ${cure} opens it to others`);
  } else if (started.bindAddress === undefined) {
    const again = hintFor(layout, 'up');
    progress.note(`other hosts have joined this cluster, and cannot reach it yet: run ${again} once more to open it`);
  }
  return config;
}

async function neededBindAddress(context: Context, layout: ClusterLayout, config: ClusterConfig): Promise<string> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(LIST_MS_MAX)]);
  const { items } = await withAdminClient(layout, (client) => client.list(resources.nodes, { signal }));
  return migrateBindAddress(config, items);
}
