import type { CommandDefinition } from '../../command-line/context.ts';
import { withRecord, withSaveConfig } from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface EditFlags extends ObjectFlags {
  readonly output: string;
  readonly subresource?: string;
  readonly validate: string;
  readonly saveConfig?: boolean;
  readonly fieldManager: string;
  readonly changeCause?: string;
}

export const editCommand: CommandDefinition = (parent, context) => {
  withRecord(withSaveConfig(targetCommand(parent, 'edit')))
    .description('Edit objects in your editor ($KUBE_EDITOR, $EDITOR, else vi)')
    .option('-o, --output <format>', 'yaml or json', 'yaml')
    .option('--field-manager <name>', 'name of the field manager', 'wherry-edit')
    .option('--subresource <name>', 'subresource to edit: status, scale or resize')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .action(targetAction(context, async () => (await import('./edit.ts')).edit));
};
