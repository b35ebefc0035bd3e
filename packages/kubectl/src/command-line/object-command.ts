import type { Command } from 'commander';
import type { Context } from './context.ts';
import { type ConnectionFlags, type FileFlags, withConnectionFlags, withFiles } from './flags.ts';

export interface ObjectFlags extends ConnectionFlags, FileFlags {}

/** Adds a command that connects to a cluster and accepts manifests. */
export function objectCommand(parent: Command, name: string): Command {
  return withFiles(withConnectionFlags(parent.command(name)));
}

/** An `objectCommand` whose objects can also be named by its arguments. */
export function targetCommand(parent: Command, name: string): Command {
  return objectCommand(parent, name)
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names of objects of this type');
}

/** The action of a command with the arguments `[type] [names...]`, which its implementation gets as one list. */
export function targetAction<Flags>(
  context: Context,
  load: () => Promise<(context: Context, args: readonly string[], flags: Flags) => Promise<void>>,
) {
  return async (type: string | undefined, names: readonly string[], flags: Flags): Promise<void> =>
    (await load())(context, type === undefined ? [] : [type, ...names], flags);
}
