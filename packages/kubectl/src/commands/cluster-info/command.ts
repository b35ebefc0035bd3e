import type { CommandDefinition } from '../../command-line/context.ts';
import { type TargetFlags, withTarget } from '../../command-line/flags.ts';

export const clusterInfoCommand: CommandDefinition = (parent, context) => {
  withTarget(parent.command('cluster-info'))
    .description('Show where the control plane and its services are')
    .action(async (flags: TargetFlags) => (await import('./cluster-info.ts')).clusterInfo(context, flags));
};
