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
  readonly validate?: string | boolean;
  readonly raw?: string;
}

export const createCommand: CommandDefinition = (parent, context) => {
  const create = withCreate(withFiles(parent.command('create')))
    .description('Create objects from files, or one of the kinds below')
    .action(async (flags: CreateFlags) => (await import('./create.ts')).createFromFiles(context, flags));
  // Flags after a kind are that kind's own: without this (on all levels) they would be read as those of `create`.
  parent.enablePositionalOptions();
  create.enablePositionalOptions();
  createKinds(create, context);
};

/** A command that makes one object: its flags are those of all of them and its own. */
export function withCreate(command: Command): Command {
  return withWrite(withConnectionFlags(command))
    .option('--save-config', 'note the manifest in the object, as apply does')
    .option('--validate <strategy>', 'what becomes of unknown fields: strict, warn or ignore', 'strict');
}

export type Define = (create: Command, context: Context) => void;
