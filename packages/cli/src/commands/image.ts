import type { Command } from 'commander';
import type { CommandDefinition } from '../context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

interface ImportFlags {
  readonly entrypoint: string;
  readonly env: readonly string[];
}

const several = (value: string, before: readonly string[]): readonly string[] => [...before, value];

/** `wherry image …`: images without a registry. Nodes share their engine's images; a cluster inside a container has an engine of its own. */
export const imageCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('image').description('make and load images without a registry');
  const actions = () => import('../images/actions.ts');
  const receivers = async (command: Command): Promise<readonly string[]> =>
    command.getOptionValueSource('name') === 'default'
      ? (await import('../images/receivers.ts')).imageReceivers(context)
      : [command.opts<ClusterFlag>().name];
  group.addHelpText('after', '\nWithout --name, "load" and "import" give the image to every cluster that runs.');
  clusterCommand(group, 'samples', 'make the images of the tour: wherry/echo:1 and wherry/echo:2').action(
    async ({ name }: ClusterFlag) => (await actions()).makeSamples(context, name),
  );
  clusterCommand(
    group,
    'load <image-or-archive>',
    'give the nodes an image of your Docker engine, or those of a "docker save" archive',
  ).action(async (source: string, _: ClusterFlag, command: Command) => {
    for (const name of await receivers(command)) await (await actions()).loadImage(context, name, source);
  });
  clusterCommand(group, 'import <folder> <reference>', 'make an image of the files in a folder')
    .requiredOption('--entrypoint <words>', 'program and arguments, separated by spaces')
    .option('--env <name=value>', 'environment variable; may be repeated', several, [])
    .action(async (folder: string, reference: string, flags: ImportFlags, command: Command) => {
      const entrypoint = flags.entrypoint.split(' ').filter((word) => word !== '');
      for (const name of await receivers(command))
        await (await actions()).importFolder(context, name, folder, reference, { entrypoint, env: flags.env });
    });
};
