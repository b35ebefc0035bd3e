import type { CommandDefinition } from '@wherry/clusters/home';
import { collectArray } from '@wherry/kubectl';
import type { Command } from 'commander';
import { openCluster, providerOf, targetOf } from '../clusters/open.ts';
import type { Provider } from '../clusters/provider.ts';
import { clusterCommand } from './options.ts';

interface ImportFlags {
  readonly entrypoint: string;
  readonly env: readonly string[];
}

/**
 * `wherry image`: images without a registry. Nodes on this host share its engine; a cluster in a container has its own.
 */
export const imageCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('image').description('build and load images without a registry');
  async function receivers(command: Command): Promise<readonly Provider[]> {
    const named = openCluster(context, command);
    if (command.getOptionValueSource('name') !== 'default') {
      return [named];
    }
    const names = await (await import('../clusters/image-targets.ts')).targetClusters(context);
    return names.map((name) => providerOf(targetOf(context, name)));
  }
  group.addHelpText('after', '\nWithout --name, "load" and "import" apply to all running clusters.');
  clusterCommand(
    group,
    'samples',
    'build the sample images wherry/echo:1 and :2, wherry/client:1 and wherry/webhook:1',
  ).action(async (_, command) => {
    const provider = openCluster(context, command);
    await provider.enter();
    await provider.makeSamples();
  });
  clusterCommand(
    group,
    'load <image-or-archive>',
    'load an image from your Docker engine, or a "docker save" archive, into the nodes',
  ).action(async (source: string, _, command: Command) => {
    for (const cluster of await receivers(command)) {
      await cluster.loadImage(source);
    }
  });
  clusterCommand(group, 'import <folder> <reference>', 'build an image from the files in a folder')
    .requiredOption('--entrypoint <words>', 'program and arguments, separated by spaces')
    .option('--env <name=value>', 'environment variable; may be repeated', collectArray, [])
    .action(async (folder: string, reference: string, flags: ImportFlags, command: Command) => {
      const entrypoint = flags.entrypoint.split(' ').filter((word) => word !== '');
      for (const cluster of await receivers(command)) {
        await cluster.importFolder(folder, reference, { entrypoint, env: flags.env });
      }
    });
};
