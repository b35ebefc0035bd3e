import type { CommandDefinition } from '../../command-line/context.ts';
import { withFiles, withRecord } from '../../command-line/flags.ts';
import { type CreateFlags, withCreate } from './flags.ts';
import { createKinds } from './kind-commands.ts';

export const createCommand: CommandDefinition = (parent, context) => {
  const create = withRecord(withCreate(withFiles(parent.command('create'))))
    .description('Create objects from files, or one of the kinds below')
    .option('-l, --selector <labels>', 'only the objects that match this label selector')
    .option('--raw <path>', 'send the file with a POST to this path')
    .action(async (flags: CreateFlags) => (await import('./create.ts')).createFromFiles(context, flags));
  // Flags after a subcommand belong to it. Without this, on every level, `create` would consume them.
  parent.enablePositionalOptions();
  create.enablePositionalOptions();
  createKinds(create, context);
};
