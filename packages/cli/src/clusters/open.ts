// The one place where a command finds out which kind of cluster it has.
import type { ConnectionFlags } from '@wherry/kubectl';
import type { Command } from 'commander';
import { readContainerRecord } from '../container/record.ts';
import type { Context } from '../context/context.ts';
import { rejectDisplaced } from '../daemons/origin.ts';
import { hollowWarning } from '../state/config.ts';
import { hasRecord } from '../state/folder-contents.ts';
import { unknownFormat, unlessDamaged } from '../state/format-version.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';
import type { Cluster, Target } from './cluster.ts';
import { inContainer } from './in-container.ts';
import { onHost } from './on-host.ts';
import { onMachines } from './on-machines.ts';

interface OpenOptions {
  /** The command handles a copied or moved folder itself, or only reads it. */
  readonly acceptsAnyFolder?: true;
  /** A flag such as --out points the command at something other than the cluster, so it runs on this host. */
  readonly hasOtherTarget?: boolean;
}

/**
 * The cluster of the command's `--name`.
 * @throws Failure for a copied or moved folder; Damaged
 */
export function openCluster(context: Context, command: Command, options: OpenOptions = {}): Cluster {
  const target = targetOf(context, command.opts<{ name: string }>().name);
  if (!options.acceptsAnyFolder && !options.hasOtherTarget) rejectDisplaced(target.layout);
  warnAboutHollowNodes(context, target.layout);
  const cluster = clusterAt(target, command);
  return options.hasOtherTarget ? onHost(target) : cluster;
}

export const targetOf = (context: Context, name: string): Target => ({
  context,
  name,
  layout: clusterLayout(context.home, name),
});

/** @returns undefined unless the kubeconfig is in a folder that may be a cluster's */
export async function targetOfKubeconfig(context: Context, flags: ConnectionFlags): Promise<Target | undefined> {
  const layout = layoutOfKubeconfig((await import('@wherry/kubectl/lazy')).kubeconfigFile(context, flags));
  return layout && { context, name: layout.name, layout };
}

/** @throws Damaged */
export function clusterAt(target: Target, command: Command): Cluster {
  const record = readContainerRecord(target.layout);
  if (record !== undefined) return inContainer(target, record);
  return hasRecord(target.layout, 'machines') ? onMachines(target, command) : onHost(target);
}

/** For operations that a container shares with the host, and that must work without its record, such as `down`. */
export function clusterEvenIfDamaged(target: Target, command: Command): Cluster {
  if (hasRecord(target.layout, 'machines')) return onMachines(target, command);
  const record = hasRecord(target.layout, 'container')
    ? unlessDamaged(() => readContainerRecord(target.layout))
    : undefined;
  return record === undefined ? onHost(target) : inContainer(target, record);
}

/** If nodes fell back to the hollow runtime, commands warn, so that simulated containers are not taken for real. */
export function warnAboutHollowNodes(context: Context, layout: ClusterLayout): void {
  if (!isOwnCluster(layout) || unknownFormat(layout.folder) !== undefined) return;
  const config = unlessDamaged(() => readConfig(layout));
  if (config?.hollowReason !== undefined) context.terminal.err(hollowWarning(config.hollowReason));
}
