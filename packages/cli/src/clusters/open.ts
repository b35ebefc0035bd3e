// Chooses a cluster's provider. No folder above this one asks which kind of cluster it has.

import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  hasRecord,
  unknownFormat,
  unlessDamaged,
} from '@wherry/clusters/home';
import type { ConnectionFlags } from '@wherry/kubectl';
import type { Command } from 'commander';
import { readContainerRecord } from '../container/record.ts';
import { rejectDisplaced } from '../daemons/origin.ts';
import { hollowWarning } from '../state/config.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';
import { inContainer } from './in-container.ts';
import { onCompose } from './on-compose.ts';
import { onHost } from './on-host.ts';
import { onMachines } from './on-machines.ts';
import type { Entry, Provider, Target } from './provider.ts';

interface OpenOptions {
  /** The command handles a copied or moved folder itself, or only reads it. */
  readonly acceptsAnyFolder?: boolean;
  /** A flag such as --out points the command at something other than the cluster, so it runs on this host. */
  readonly hasOtherTarget?: boolean;
}

/**
 * The provider of the command's `--name`.
 * @throws Failure for a copied or moved folder; Damaged
 */
export function openCluster(context: Context, command: Command, options: OpenOptions = {}): Provider {
  const target = targetOf(context, command.opts<{ name: string }>().name);
  if (!options.acceptsAnyFolder && !options.hasOtherTarget) {
    rejectDisplaced(target.layout);
  }
  warnAboutHollowNodes(context, target.layout);
  const provider = providerOf(target);
  return options.hasOtherTarget ? onHost(target) : provider;
}

export type ReachOptions = OpenOptions & Entry;

/**
 * Begins a command that works on the daemons and files of `wherry up`. It returns only if they are on this host.
 * @param instead the advice for a cluster of kubeadm
 * @throws Exit after the command has run in the cluster's container; Failure
 */
export async function reachDaemons(
  context: Context,
  command: Command,
  instead: string,
  { acceptsAnyFolder = false, hasOtherTarget = false, ...entry }: ReachOptions = {},
): Promise<void> {
  const provider = openCluster(context, command, { acceptsAnyFolder, hasOtherTarget });
  await provider.requireOwnDaemons(command, instead);
  await provider.enter(entry);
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
export function providerOf(target: Target): Provider {
  const record = readContainerRecord(target.layout);
  if (record !== undefined) {
    return inContainer(target, record);
  }
  if (hasRecord(target.layout, 'compose')) {
    return onCompose(target);
  }
  return hasRecord(target.layout, 'machines') ? onMachines(target) : onHost(target);
}

/**
 * Returns the provider for operations that a container shares with the host, and that must work without the container's
 * record, such as `down`.
 */
export function providerEvenIfDamaged(target: Target): Provider {
  if (hasRecord(target.layout, 'machines')) {
    return onMachines(target);
  }
  if (hasRecord(target.layout, 'compose')) {
    return onCompose(target);
  }
  const record = hasRecord(target.layout, 'container')
    ? unlessDamaged(() => readContainerRecord(target.layout))
    : undefined;
  return record === undefined ? onHost(target) : inContainer(target, record);
}

/** If nodes fell back to the hollow runtime, commands warn, so that simulated containers are not taken for real. */
export function warnAboutHollowNodes(context: Context, layout: ClusterLayout): void {
  if (!isOwnCluster(layout) || unknownFormat(layout.folder) !== undefined) {
    return;
  }
  const config = unlessDamaged(() => readConfig(layout));
  if (config?.hollowReason !== undefined) {
    context.terminal.err(hollowWarning(config.hollowReason));
  }
}
