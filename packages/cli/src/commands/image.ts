import { collectArray } from '@wherry/kubectl';
import type { Command } from 'commander';
import type { CommandDefinition } from '../context/context.ts';
import { hasRecord } from '../state/folder-contents.ts';
import { clusterLayout } from '../state/layout.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

interface ImportFlags {
  readonly entrypoint: string;
  readonly env: readonly string[];
}

/**
 * `wherry image`: images without a registry. Nodes on this host share its engine; a cluster in a container has its own.
 */
export const imageCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('image').description('build and load images without a registry');
  const machines = () => import('../machines/images.ts');
  const actions = (name: string) =>
    hasRecord(clusterLayout(context.home, name), 'machines') ? machines() : import('../operations/image.ts');
  const receivers = async (command: Command): Promise<readonly string[]> =>
    command.getOptionValueSource('name') === 'default'
      ? (await import('../operations/image-targets.ts')).targetClusters(context, (await machines()).hasRunningMachines)
      : [command.opts<ClusterFlag>().name];
  group.addHelpText('after', '\nWithout --name, "load" and "import" apply to all running clusters.');
  clusterCommand(
    group,
    'samples',
    'build the sample images wherry/echo:1 and :2, wherry/client:1 and wherry/webhook:1',
  ).action(async ({ name }: ClusterFlag) => (await actions(name)).makeSamples(context, name));
  clusterCommand(
    group,
    'load <image-or-archive>',
    'load an image from your Docker engine, or a "docker save" archive, into the nodes',
  ).action(async (source: string, _: ClusterFlag, command: Command) => {
    for (const name of await receivers(command)) await (await actions(name)).loadImage(context, name, source);
  });
  clusterCommand(group, 'import <folder> <reference>', 'build an image from the files in a folder')
    .requiredOption('--entrypoint <words>', 'program and arguments, separated by spaces')
    .option('--env <name=value>', 'environment variable; may be repeated', collectArray, [])
    .action(async (folder: string, reference: string, flags: ImportFlags, command: Command) => {
      const entrypoint = flags.entrypoint.split(' ').filter((word) => word !== '');
      for (const name of await receivers(command))
        await (await actions(name)).importFolder(context, name, folder, reference, { entrypoint, env: flags.env });
    });
};
