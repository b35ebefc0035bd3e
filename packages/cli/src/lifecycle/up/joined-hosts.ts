import { resources } from '@wherry/api';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { hintFor } from '@wherry/presets';
import { ALL_ADDRESSES } from '../../specs/addresses.ts';
import type { ClusterConfig, UpFlags } from '../../state/config.ts';
import { readCheckedConfig } from '../../state/config-schema.ts';
import { migrateBindAddress } from '../../state/migrate.ts';
import { writeConfig } from '../../state/stored-config.ts';
import { withAdminClient } from '../wait.ts';
import type { Startup } from './startup.ts';

const LIST_MS_MAX = 30_000;

/**
 * Runs `up`, and chooses the bind address of a cluster whose release recorded none. That depends on whether a host has
 * joined, which only the API knows. So a cluster that is down starts on loopback, and is opened afterwards if need be.
 */
export async function withBindAddress<Result extends { readonly config: ClusterConfig }>(
  { context, layout, progress }: Startup,
  flags: UpFlags,
  run: (flags: UpFlags) => Promise<Result>,
): Promise<Result> {
  const recorded = readCheckedConfig(layout);
  if (recorded === undefined || (flags.bindAddress ?? recorded.bindAddress) !== undefined) {
    return run(flags);
  }
  const ask = () => neededBindAddress(context, layout, recorded);
  // An API that does not answer is asked again once it is started.
  const known = await ask().catch(() => undefined);
  const result = await run({ ...flags, ...(known !== undefined && { bindAddress: known }) });
  const bindAddress = known ?? (await ask());
  if (bindAddress === ALL_ADDRESSES) {
    return known === undefined ? { ...result, config: (await run({ bindAddress })).config } : result;
  }
  const config = { ...result.config, bindAddress };
  await writeConfig(layout, config);
  const cure = hintFor(layout, `up --bind-address ${ALL_ADDRESSES}`);
  progress.note(`no host has joined, so the cluster listens only on this computer: ${cure} opens it to others`);
  return { ...result, config };
}

async function neededBindAddress(context: Context, layout: ClusterLayout, config: ClusterConfig): Promise<string> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(LIST_MS_MAX)]);
  const { items } = await withAdminClient(layout, (client) => client.list(resources.nodes, { signal }));
  return migrateBindAddress(config, items);
}
