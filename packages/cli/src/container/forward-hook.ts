import { Exit } from '@wherry/kubectl/failure';
import type { Command } from 'commander';
import { layoutOfKubeconfig } from '../cluster/kubeconfig-cluster.ts';
import { type ClusterLayout, clusterLayout } from '../cluster/layout.ts';
import type { Context } from '../context.ts';
import { forwarded } from './forwarded-commands.ts';
import { readContainerRecord } from './record.ts';

/**
 * Before a command's action: if it is about a cluster inside a container and has to run there, runs it there.
 * @param words the command line
 * @throws Exit with its exit code then, so that the action is not run here as well
 */
export async function runInsideIfNeeded(context: Context, action: Command, words: readonly string[]): Promise<void> {
  const layout = await clusterOf(context, action);
  const record = layout && readContainerRecord(layout);
  if (layout === undefined || record === undefined) return;
  const command = forwarded({ path: pathOf(action), words, args: action.args, flags: action.opts() });
  if (command === undefined) return;
  const { forward } = await import('./forward.ts');
  throw new Exit(await forward(context, layout, record, command));
}

async function clusterOf(context: Context, action: Command): Promise<ClusterLayout | undefined> {
  // It must work with a damaged record, too.
  if (pathOf(action) === 'down') return undefined;
  if (action.options.some(({ flags }) => flags === '--name <cluster>'))
    return clusterLayout(context.home, action.opts<{ name: string }>().name);
  if (pathOf(action) !== 'why') return undefined;
  const { kubeconfigFile } = await import('@wherry/kubectl/lazy');
  return layoutOfKubeconfig(kubeconfigFile(context, action.opts()));
}

const pathOf = (command: Command): string =>
  command.parent?.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name();
