import { Exit } from '@wherry/kubectl/failure';
import type { Command } from 'commander';
import type { Context } from '../context/context.ts';
import { rejectCopy } from '../daemons/origin.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { forwarded } from './forwarded-commands.ts';
import { readContainerRecord } from './record.ts';

/**
 * A preAction hook that runs the command inside the cluster's container, if it must run there.
 * @param words the command line
 * @throws Exit with that exit code, so that the action does not also run on the host
 */
export async function runInsideIfNeeded(context: Context, action: Command, words: readonly string[]): Promise<void> {
  const layout = await targetCluster(context, action);
  const record = layout && readContainerRecord(layout);
  if (layout === undefined || record === undefined) return;
  const command = forwarded({ path: commandPath(action), words, args: action.args, flags: action.opts() });
  if (command === undefined) return;
  rejectCopy(layout);
  const { forward } = await import('./forward.ts');
  throw new Exit(await forward(context, layout, record, command));
}

async function targetCluster(context: Context, action: Command): Promise<ClusterLayout | undefined> {
  // These must work even with a damaged record.
  if (['up', 'down'].includes(commandPath(action))) return undefined;
  if (commandPath(action) !== 'why') return namedCluster(context, action);
  const { kubeconfigFile } = await import('@wherry/kubectl/lazy');
  return layoutOfKubeconfig(kubeconfigFile(context, action.opts()));
}

/** The cluster of a command's `--name <cluster>`. Commands such as `expose` have a --name that means something else. */
export function namedCluster({ home }: Context, action: Command): ClusterLayout | undefined {
  const hasOption = action.options.some(({ flags }) => flags === '--name <cluster>');
  return hasOption ? clusterLayout(home, action.opts<{ name: string }>().name) : undefined;
}

export const commandPath = (command: Command): string =>
  command.parent?.parent ? `${commandPath(command.parent)} ${command.name()}` : command.name();
