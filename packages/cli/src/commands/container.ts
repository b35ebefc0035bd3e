import type { CommandDefinition } from '@wherry/clusters/home';
import { USE_USUAL_TOOLS } from '../clusters/on-machines.ts';
import { openCluster } from '../clusters/open.ts';
import { clusterCommand } from './options.ts';

/** `wherry container`: internal commands that `up` runs for a cluster inside a container. */
export const containerCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('container', { hidden: true });
  clusterCommand(
    group,
    'up <flags>',
    'in the container: start the cluster with these flags (JSON), and print the result as JSON',
  ).action(async (flags: string, { name }, command) => {
    await openCluster(context, command).requireOwnDaemons(command, USE_USUAL_TOOLS);
    await (await import('../clusters/up.ts')).runUpInside(context, name, JSON.parse(flags));
  });
  clusterCommand(group, 'tunnel', "on the host: forward the cluster's ports").action(async ({ name }, command) => {
    await openCluster(context, command).requireOwnDaemons(command, USE_USUAL_TOOLS);
    await (await import('../container/forward.ts')).runTunnel(context, name);
  });
};
