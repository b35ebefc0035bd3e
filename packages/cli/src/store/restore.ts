import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { type ClusterLayout, type Context, clusterLayout, withLockInTurn } from '@wherry/clusters/home';
import { Progress, type RestoreFlags, reportRestore } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { hintFor, SAFE_BUMP_REVISIONS } from '@wherry/presets';
import { operate } from '../daemons/operate.ts';
import { observeDaemons } from '../daemons/records.ts';
import { killOrphans } from '../daemons/stop.ts';
import { down } from '../lifecycle/down.ts';
import { up } from '../lifecycle/up/up.ts';
import { storeSpecs } from '../specs/server-specs.ts';
import type { ClusterConfig } from '../state/config.ts';
import { flagValue } from '../state/daemon-spec.ts';
import { finishDataSwitch, switchData } from '../state/data-switch.ts';
import type { EncryptionKey } from '../state/encryption-config.ts';
import { requireConfig } from '../state/stored-config.ts';
import { addBackupKeys, ENCRYPTED_VALUE, findBackupKeys, keysOfBackup } from './backup-keys.ts';
import { type Restored, type RestoreTarget, restoreWithEtcd } from './restore-etcd.ts';

/** Marks a data directory that has been restored, but is not in use yet. */
const STAGED_SUFFIX = '.restored';

/** Creates members' data directories from a backup. Existing directories are renamed, never overwritten. */
export async function restoreSnapshot(context: Context, file: string, flags: RestoreFlags): Promise<void> {
  if (flags.dataDir !== undefined) {
    return reportRestore(context.terminal, file, await restoreInto(context, file, flags, memberTarget(flags), {}));
  }
  const layout = clusterLayout(context.home, flags.name);
  await withLockInTurn(context, layout, () => restoreCluster(context, layout, file, flags));
}

export function restoreInto(
  context: Context,
  file: string,
  flags: RestoreFlags,
  target: RestoreTarget,
  settings: Pick<ClusterConfig, 'official'>,
): Promise<Restored> {
  const request = {
    file: resolve(file),
    skipHashCheck: flags.skipHashCheck === true,
    bumpRevisions: flags.bumpRevision ?? SAFE_BUMP_REVISIONS,
    ...target,
  };
  const etcd = settings.official?.etcd;
  if (etcd !== undefined) {
    return restoreWithEtcd(context, etcd.path, request, flags.bumpRevision !== undefined);
  }
  return operate<Restored>(context, { kind: 'snapshotRestore', ...request, valuePattern: ENCRYPTED_VALUE });
}

/** Nothing is stopped or renamed until every member's new data is on disk. */
async function restoreCluster(
  context: Context,
  layout: ClusterLayout,
  file: string,
  flags: RestoreFlags,
): Promise<void> {
  const { terminal, clock } = context;
  await finishDataSwitch(layout);
  const { etcd, storeMembers: _, ...config } = requireConfig(layout);

  // Step 1: Refuse while the daemons that write the data run, unless they may be restarted.
  const writer = etcd === undefined ? 'store' : 'apiserver';
  const isRunning = observeDaemons(layout).some(({ record, state }) => record.spec.kind === writer && state !== 'gone');
  if (isRunning && flags.restart !== true) {
    throw new Failure(
      `Cannot restore the store of cluster "${layout.name}" while it runs: add --restart, or stop it first with ${hintFor(layout, 'down')}`,
    );
  }

  // Step 2: Write the new data beside the present data, and add the keys that decrypt it.
  const target = clusterTarget(config, layout);
  const { restored, keys } = await stageData(context, layout, file, flags, target, config);
  await addBackupKeys(context, layout, keys);

  // Step 3: Stop the cluster.
  const progress = new Progress(terminal, clock);
  const stopping = isRunning ? down(context, layout, false, progress) : killOrphans(context, layout);
  await stopping.catch((error: unknown) => {
    throw new Failure(
      `${describeError(error)}. The backup is not restored, and cluster "${layout.name}" may be down: ${hintFor(layout, 'up')} starts it with its present data`,
    );
  });

  // Step 4: Rename the present data, and move the new data into its place.
  const names = target.members.map(({ dataDir }) => basename(dataDir));
  const suffix = `.before-restore-${clock.now()}`;
  const newData = names.map((to) => ({ from: to + STAGED_SUFFIX, to }));
  const previousData = names
    .filter((name) => existsSync(join(layout.data, name)))
    .map((from) => ({ from, to: from + suffix }));
  await switchData(layout, {
    renames: [...previousData, ...newData],
    config: { ...config, ...(existsSync(layout.encryptionConfig) && { secretsEncryption: true }) },
  });

  // Step 5: Report, and start the cluster again if it was running.
  reportRestore(terminal, file, restored);
  if (previousData.length > 0) {
    terminal.out(`The store's previous data is in ${previousData.map(({ to }) => join(layout.data, to)).join(', ')}`);
  }
  if (etcd !== undefined) {
    terminal.out(
      `Cluster "${layout.name}" has a store of its own now; what is in ${etcd.servers.join(', ')} stays there`,
    );
  }
  if (!isRunning) {
    return terminal.out(`${hintFor(layout, 'up')} starts the cluster`);
  }
  try {
    context.signal.throwIfAborted();
    await up(context, layout, {}, progress);
  } catch (error) {
    terminal.err(`The backup is restored, but cluster "${layout.name}" is not up: ${hintFor(layout, 'up')} starts it`);
    throw error;
  }
  terminal.out(`Cluster "${layout.name}" is up`);
}

/**
 * Restores into a new directory beside each member's own, and finds the keys for its data. A failure leaves no such
 * directory behind.
 */
async function stageData(
  context: Context,
  layout: ClusterLayout,
  file: string,
  flags: RestoreFlags,
  target: RestoreTarget,
  config: ClusterConfig,
): Promise<{ readonly restored: Restored; readonly keys: readonly EncryptionKey[] }> {
  const brought = keysOfBackup(file, flags.keysFile);
  const members = target.members.map(({ name, dataDir }) => ({ name, dataDir: dataDir + STAGED_SUFFIX }));
  const removeStaged = () => Promise.all(members.map(({ dataDir }) => rm(dataDir, { recursive: true, force: true })));

  await removeStaged();
  try {
    const restored = await restoreInto(context, file, flags, { ...target, members }, config);
    context.signal.throwIfAborted();
    return { restored, keys: findBackupKeys(context, layout, restored.matches, brought, flags.skipKeyCheck === true) };
  } catch (error) {
    await removeStaged();
    if (context.signal.aborted) {
      context.terminal.err(`The backup is not restored, and cluster "${layout.name}" is as it was`);
    }
    throw error;
  }
}

function clusterTarget(config: ClusterConfig, layout: ClusterLayout): RestoreTarget {
  const stores = storeSpecs(config, layout);
  const [first] = stores;
  if (first === undefined) {
    throw new Failure(`Cluster "${layout.name}" has no store on this machine`);
  }
  return {
    initialCluster: flagValue(first, 'initial-cluster'),
    initialClusterToken: flagValue(first, 'initial-cluster-token'),
    members: stores.map((spec) => ({ name: flagValue(spec, 'name'), dataDir: flagValue(spec, 'data-dir') })),
  };
}

function memberTarget(flags: RestoreFlags): RestoreTarget {
  const { dataDir, member, initialCluster, initialClusterToken } = flags;
  if (dataDir === undefined || member === undefined || initialCluster === undefined) {
    throw new Failure('With --data-dir give --member and --initial-cluster too: they are part of what is restored');
  }
  if (flags.keysFile !== undefined || flags.restart) {
    throw new Failure('Cannot use --keys-file or --restart with --data-dir');
  }
  return { initialCluster, initialClusterToken, members: [{ name: member, dataDir: resolve(dataDir) }] };
}
