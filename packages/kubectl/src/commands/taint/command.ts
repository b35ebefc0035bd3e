import type { CommandDefinition } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type SelectorFlags,
  type WriteFlags,
  withConnectionFlags,
  withWrite,
} from '../../command-line/flags.ts';

export interface TaintFlags extends ConnectionFlags, SelectorFlags, WriteFlags {
  readonly overwrite?: boolean;
}

export const taintCommand: CommandDefinition = (parent, context) => {
  withWrite(withConnectionFlags(parent.command('taint')))
    .description('Add or remove node taints: wherry taint node node-1 gpu=yes:NoSchedule, and gpu- to remove')
    .argument('<type>', 'node')
    .argument('[args...]', 'names of nodes, then key=value:Effect to set and key:Effect- or key- to remove')
    .option('-l, --selector <labels>', 'nodes with these labels')
    .option('--all', 'all nodes')
    .option('--overwrite', 'overwrite existing values')
    .action(async (type: string, args: readonly string[], flags: TaintFlags) =>
      (await import('./taint.ts')).taint(context, type, args, flags),
    );
};
