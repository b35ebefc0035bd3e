import type { CommandDefinition } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type WriteFlags,
  withConnectionFlags,
  withFiles,
  withWrite,
} from '../../command-line/flags.ts';

export interface ApplyFlags extends ConnectionFlags, FileFlags, WriteFlags {
  readonly selector?: string;
  readonly validate: string | boolean;
  readonly overwrite?: boolean;
  readonly serverSide?: boolean;
  readonly forceConflicts?: boolean;
  readonly fieldManager?: string;
}

export const applyCommand: CommandDefinition = (parent, context) => {
  withWrite(withFiles(withConnectionFlags(parent.command('apply'))))
    .description('Create or update objects from manifests')
    .option('-l, --selector <labels>', 'apply only the objects that match this label selector')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .option('--server-side', 'use server-side apply, which tracks field ownership')
    .option('--force-conflicts', 'with --server-side: take ownership of conflicting fields')
    .action(async (flags: ApplyFlags) => (await import('./apply.ts')).apply(context, flags));
};
