// The one place where a command finds out that its cluster consists of machines.
import { Exit, Failure } from '@wherry/kubectl/failure';
import type { Command } from 'commander';
import { commandPath, namedCluster } from '../container/forward-hook.ts';
import { hasOtherTarget } from '../container/forwarded-commands.ts';
import type { Context } from '../context/context.ts';
import { hasAnyRecord, hasRecord } from '../state/folder-contents.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';

/** These have --name, but reach no cluster through it or choose their implementation themselves. */
const ownCommands = /^(image .*|node shell|daemon exec|store snapshot status)$/;

/**
 * A preAction hook that runs the machines' version of a command.
 * @throws Exit when it has, so that the ordinary action does not run too
 */
export async function runOnMachinesIfNeeded(context: Context, action: Command): Promise<void> {
  const path = commandPath(action);
  const flags = action.opts();
  const layout = await targetCluster(context, action, path);
  if (layout === undefined || hasOtherTarget(flags) || ownCommands.test(path)) return;
  if (hasRecord(layout, 'machines') || (path === 'up' && flags['kubeadm'] === true)) {
    await (await import('./commands.ts')).runOnMachines(context, layout, action);
    throw new Exit(0);
  }
  if (path === 'up' && ['controlPlanes', 'bare', 'addons', 'upgradable'].some((flag) => flags[flag] !== undefined))
    throw new Failure('--control-planes, --bare, --addons and --upgradable need --kubeadm');
  if (path === 'down' && flags['delete'] === true && !hasAnyRecord(layout))
    await (await import('./down.ts')).removeLostMachines(context, layout);
}

async function targetCluster(context: Context, action: Command, path: string): Promise<ClusterLayout | undefined> {
  const { cluster } = action.opts<{ cluster?: string }>();
  if (path === 'lab run' && cluster !== undefined) return clusterLayout(context.home, cluster);
  if (path !== 'addons apply') return namedCluster(context, action);
  const { kubeconfigFile } = await import('@wherry/kubectl/lazy');
  return layoutOfKubeconfig(kubeconfigFile(context, action.opts()));
}
