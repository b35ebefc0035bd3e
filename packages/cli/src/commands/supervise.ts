import type { CommandDefinition } from '../context/context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

export const superviseCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'supervise', 'manage a cluster on behalf of the library function startCluster()', {
    hidden: true,
  }).action(async (flags: ClusterFlag) => (await import('../supervisor/supervise.ts')).supervise(context, flags.name));
};
