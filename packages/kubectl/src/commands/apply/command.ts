import type { CommandDefinition } from '../../command-line/context.ts';
import { type WriteFlags, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand } from '../../command-line/object-command.ts';

export interface ApplyFlags extends ObjectFlags, WriteFlags {
  readonly selector?: string;
  readonly validate: string;
  readonly serverSide?: boolean;
  readonly forceConflicts?: boolean;
}

export const applyCommand: CommandDefinition = (parent, context) => {
  withWrite(objectCommand(parent, 'apply'))
    .description('Create or update objects from manifests')
    .option('-l, --selector <labels>', 'apply only the objects that match this label selector')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .option('--server-side', 'use server-side apply, which tracks field ownership')
    .option('--force-conflicts', 'with --server-side: take ownership of conflicting fields')
    .action(async (flags: ApplyFlags) => (await import('./apply.ts')).apply(context, flags));
};
