import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export const clusterInfoCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('cluster-info'))
    .description('Show the addresses of the control plane and cluster services')
    .action(async (flags: ConnectionFlags) => (await import('./cluster-info.ts')).clusterInfo(context, flags));
};
