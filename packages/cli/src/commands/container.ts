import { Failure } from '@wherry/kubectl/failure';
import { hostPorts, readContainerRecord } from '../container/record.ts';
import type { CommandDefinition } from '../context/context.ts';
import { clusterLayout } from '../state/layout.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

/** `wherry container`: internal commands that `up` runs for a cluster inside a container. */
export const containerCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('container', { hidden: true });
  clusterCommand(
    group,
    'up <flags>',
    'in the container: start the cluster with these flags (JSON), and print the result as JSON',
  ).action(async (flags: string, { name }: ClusterFlag) =>
    (await import('../operations/up.ts')).runUpInside(context, name, JSON.parse(flags)),
  );
  clusterCommand(group, 'tunnel', "on the host: forward the cluster's ports").action(async ({ name }: ClusterFlag) => {
    const layout = clusterLayout(context.home, name);
    const record = readContainerRecord(layout);
    if (record === undefined) throw new Failure(`Cluster "${name}" does not run inside a container`);
    const { ClusterContainer } = await import('../container/cluster-container.ts');
    const { runTunnel } = await import('../container/forward.ts');
    await runTunnel(context, new ClusterContainer(context, layout, record), hostPorts(record));
  });
};
