import type { Command } from 'commander';
import type { CommandDefinition } from '../../command-line/context.ts';
import type { DeletionFlags } from '../../command-line/flags.ts';
import {
  collectArray,
  type SelectorFlags,
  type WriteFlags,
  withDeletion,
  withRecord,
  withSelector,
  withWrite,
} from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand, targetAction, targetCommand } from '../../command-line/object-command.ts';

/** The flags that `apply` and `diff` share. */
export interface MergeFlags extends ObjectFlags {
  readonly selector?: string;
  readonly serverSide?: boolean;
  readonly forceConflicts?: boolean;
  readonly prune?: boolean;
  readonly pruneAllowlist?: readonly string[];
}

export interface ServerSideFlags extends MergeFlags, WriteFlags {
  readonly validate?: string;
  readonly subresource?: string;
}

export interface ApplyFlags extends ServerSideFlags, DeletionFlags {
  readonly all?: boolean;
  readonly overwrite: boolean;
  readonly wait?: boolean;
}

export interface SetLastAppliedFlags extends ObjectFlags, WriteFlags {
  readonly createAnnotation?: boolean;
}

export interface ViewLastAppliedFlags extends ObjectFlags, SelectorFlags {
  readonly output: string;
}

export function withMerge(command: Command): Command {
  return command
    .option('-l, --selector <labels>', 'only the objects that match this label selector')
    .option('--server-side', 'use server-side apply, which tracks field ownership')
    .option('--force-conflicts', 'with --server-side: take ownership of conflicting fields')
    .option('--prune', 'also delete objects that were applied before and are not in the manifests')
    .option(
      '--prune-allowlist <group/version/kind>',
      'a kind to prune, such as core/v1/Pod; may be repeated',
      collectArray,
    );
}

export const applyCommand: CommandDefinition = (parent, context) => {
  const apply = withRecord(withDeletion(withMerge(withWrite(objectCommand(parent, 'apply')))))
    .description('Create or update objects from manifests')
    .option('--all', 'with --prune: prune without a label selector')
    .option('--wait', 'with --prune: wait until the pruned objects are gone')
    .option('--force', 'delete and re-create an object that cannot be patched')
    .option('--no-overwrite', 'fail on a field that has changed since the last apply')
    .option('--validate <strategy>', 'how to treat unknown fields: strict, warn or ignore', 'strict')
    .option('--subresource <name>', 'with --server-side: subresource to write, such as status')
    .action(async (flags: ApplyFlags) => (await import('./apply.ts')).apply(context, flags));
  // Flags after the subcommand belong to it.
  parent.enablePositionalOptions();
  withSelector(targetCommand(apply.enablePositionalOptions(), 'view-last-applied'))
    .description('Show the manifests that objects were last applied from')
    .option('-o, --output <format>', 'yaml or json', 'yaml')
    .action(targetAction(context, async () => (await import('./view-last-applied.ts')).viewLastApplied));
  withWrite(objectCommand(apply, 'set-last-applied'))
    .description('Set the last-applied annotation of objects to their manifests')
    .option('--create-annotation', 'also for objects that were never applied')
    .action(async (flags: SetLastAppliedFlags) =>
      (await import('./view-last-applied.ts')).setLastApplied(context, flags),
    );
};
