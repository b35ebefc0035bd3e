import type { CommandDefinition } from '../../command-line/context.ts';
import type { DeletionFlags } from '../../command-line/flags.ts';
import { type WriteFlags, withDeletion, withRecord, withSaveConfig, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand } from '../../command-line/object-command.ts';

export interface ReplaceFlags extends ObjectFlags, WriteFlags, DeletionFlags {
  readonly raw?: string;
  readonly validate: string;
  readonly subresource?: string;
}

export const replaceCommand: CommandDefinition = (parent, context) => {
  withRecord(withSaveConfig(withDeletion(withWrite(objectCommand(parent, 'replace')))))
    .description('Replace existing objects with manifests')
    .option('--force', 'delete and re-create the objects')
    .option('--raw <path>', 'send the file with a PUT to this path')
    .option('--subresource <name>', 'subresource to write: status')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .action(async (flags: ReplaceFlags) => (await import('./replace.ts')).replace(context, flags));
};
