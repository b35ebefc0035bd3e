import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, type FileFlags, withConnectionFlags, withFiles } from '../../command-line/flags.ts';

export interface EditFlags extends ConnectionFlags, FileFlags {
  readonly output: string;
  readonly subresource?: string;
  readonly validate: string | boolean;
}

export const editCommand: CommandDefinition = (parent, context) => {
  withFiles(withConnectionFlags(parent.command('edit')))
    .description('Edit objects in your editor ($KUBE_EDITOR, $EDITOR, else vi)')
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names of objects of this type')
    .option('-o, --output <format>', 'yaml or json', 'yaml')
    .option('--subresource <name>', 'subresource to write: status')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .action(async (type: string | undefined, names: readonly string[], flags: EditFlags) =>
      (await import('./edit.ts')).edit(context, type === undefined ? [] : [type, ...names], flags),
    );
};
