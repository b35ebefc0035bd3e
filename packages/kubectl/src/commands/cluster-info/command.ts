import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export const clusterInfoCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('cluster-info'))
    .description('Show where the control plane and its services are')
    .action(async (flags: ConnectionFlags) => (await import('./cluster-info.ts')).clusterInfo(context, flags));
};
