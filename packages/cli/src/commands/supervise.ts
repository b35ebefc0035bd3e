import type { CommandDefinition } from '../context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

export const superviseCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'supervise', 'own a cluster for startCluster() of the library', { hidden: true }).action(
    async (flags: ClusterFlag) => (await import('../supervisor/supervise.ts')).supervise(context, flags.name),
  );
};
