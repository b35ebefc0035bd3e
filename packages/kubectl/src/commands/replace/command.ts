import type { CommandDefinition } from '../../command-line/context.ts';
import { type WriteFlags, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand } from '../../command-line/object-command.ts';

export interface ReplaceFlags extends ObjectFlags, WriteFlags {
  readonly force?: boolean;
  readonly gracePeriod: string;
  readonly saveConfig?: boolean;
  readonly validate: string;
  readonly subresource?: string;
  readonly timeout: string;
}

export const replaceCommand: CommandDefinition = (parent, context) => {
  withWrite(objectCommand(parent, 'replace'))
    .description('Replace existing objects with manifests')
    .option('--force', 'delete and re-create the objects')
    .option('--grace-period <seconds>', 'with --force: grace period; -1 uses the object’s own', '-1')
    .option('--timeout <duration>', 'with --force: how long to wait for the deletion; 0s waits forever', '0s')
    .option('--save-config', 'save the manifest in the last-applied annotation, as apply does')
    .option('--subresource <name>', 'subresource to write: status')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .action(async (flags: ReplaceFlags) => (await import('./replace.ts')).replace(context, flags));
};
