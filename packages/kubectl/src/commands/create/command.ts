import type { Command } from 'commander';
import type { CommandDefinition, Context } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type WriteFlags,
  withConnectionFlags,
  withFiles,
  withWrite,
} from '../../command-line/flags.ts';
import { createKinds } from './kind-commands.ts';

export interface CreateFlags extends ConnectionFlags, FileFlags, WriteFlags {
  readonly saveConfig?: boolean;
  readonly validate: string;
}

export const createCommand: CommandDefinition = (parent, context) => {
  const create = withCreate(withFiles(parent.command('create')))
    .description('Create objects from files, or one of the kinds below')
    .action(async (flags: CreateFlags) => (await import('./create.ts')).createFromFiles(context, flags));
  // Flags after a subcommand belong to it. Without this, on every level, `create` would consume them.
  parent.enablePositionalOptions();
  create.enablePositionalOptions();
  createKinds(create, context);
};

/** Adds the flags that `create` and all its subcommands share. */
export function withCreate(command: Command): Command {
  return withWrite(withConnectionFlags(command))
    .option('--save-config', 'save the manifest in the last-applied annotation, as apply does')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict');
}

export type DefineSubcommands = (create: Command, context: Context) => void;
