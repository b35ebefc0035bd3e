import type { Command } from 'commander';
import type { Context } from '../../command-line/context.ts';
import {
  type ConnectionFlags,
  type FileFlags,
  type WriteFlags,
  withConnectionFlags,
  withSaveConfig,
  withWrite,
} from '../../command-line/flags.ts';

export interface CreateFlags extends ConnectionFlags, FileFlags, WriteFlags {
  readonly selector?: string;
  readonly raw?: string;
  readonly validate: string;
}

/** Adds the flags that `create` and all its subcommands share. */
export function withCreate(command: Command): Command {
  return withSaveConfig(withWrite(withConnectionFlags(command))).option(
    '--validate <strategy>',
    'how to treat unknown fields: strict, warn or ignore',
    'strict',
  );
}

export type DefineSubcommands = (create: Command, context: Context) => void;
