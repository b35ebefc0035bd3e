import type { Command } from 'commander';
import type { CommandDefinition, Context } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type WriteFlags,
  withConnectionFlags,
  withFiles,
  withRecord,
  withSaveConfig,
  withWrite,
} from '../../command-line/flags.ts';
import { createKinds } from './kind-commands.ts';

export interface CreateFlags extends ConnectionFlags, FileFlags, WriteFlags {
  readonly selector?: string;
  readonly raw?: string;
  readonly validate: string;
}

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

/** Adds the flags that `create` and all its subcommands share. */
export function withCreate(command: Command): Command {
  return withSaveConfig(withWrite(withConnectionFlags(command))).option(
    '--validate <strategy>',
    'how to treat unknown fields: strict, warn or ignore',
    'strict',
  );
}

export type DefineSubcommands = (create: Command, context: Context) => void;
