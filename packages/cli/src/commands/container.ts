import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import { clusterCommand } from './options.ts';

/** `wherry container`: internal commands that `up` runs for a cluster inside a container. */
export const containerCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('container', { hidden: true });
  clusterCommand(
    group,
    'up <flags>',
    'in the container: start the cluster with these flags (JSON), and print the result as JSON',
  ).action((flags: string, _, command) => openCluster(context, command).upInside(JSON.parse(flags)));
  clusterCommand(group, 'tunnel', "on the host: forward the cluster's ports").action((_, command) =>
    openCluster(context, command).tunnel(),
  );
};
