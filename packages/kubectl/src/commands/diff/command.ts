import type { CommandDefinition } from '../../command-line/context.ts';
import { objectCommand } from '../../command-line/object-command.ts';
import { Exit } from '../../errors/failure.ts';
import { type MergeFlags, withMerge } from '../apply/command.ts';

export interface DiffFlags extends MergeFlags {
  readonly showManagedFields?: boolean;
  readonly showSecrets?: boolean;
}

export const diffCommand: CommandDefinition = (parent, context) => {
  withMerge(objectCommand(parent, 'diff'))
    .description('Show what apply would change; exits with 0 for nothing, 1 for differences, 2 for an error')
    .option('--field-manager <name>', 'name of the field manager')
    .option('--show-managed-fields', 'compare metadata.managedFields too')
    .option('--show-secrets', 'show the values of Secrets')
    // A wrong flag must not look like a difference.
    .exitOverride(({ exitCode }) => {
      throw new Exit(exitCode === 0 ? 0 : 2);
    })
    .action(async (flags: DiffFlags) => (await import('./diff.ts')).diff(context, flags));
};
