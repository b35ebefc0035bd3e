import type { CommandDefinition } from '../../command-line/context.ts';
import type { DeletionFlags } from '../../command-line/flags.ts';
import { type SelectorFlags, withDeletion, withSelector } from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand, targetAction } from '../../command-line/object-command.ts';

export interface DeleteFlags extends ObjectFlags, SelectorFlags, DeletionFlags {
  readonly fieldSelector?: string;
  readonly allNamespaces?: boolean;

  readonly now?: boolean;

  readonly wait: string | boolean;

  readonly ignoreNotFound?: boolean;
  readonly dryRun: string;
  readonly interactive?: boolean;
  readonly raw?: string;
  readonly output?: string;
}

export const deleteCommand: CommandDefinition = (parent, context) => {
  withDeletion(withSelector(objectCommand(parent, 'delete')))
    .description('Delete objects by name, selector or manifest, and wait until they are gone')
    .argument('[type]', 'type or type/name')
    .argument('[names...]', 'names of objects of this type')
    .option('--field-selector <fields>', 'field selector')
    .option('-A, --all-namespaces', 'with --all or a selector: in all namespaces')

    .option('--now', 'grace period of 1 second')
    .option('--force', 'delete immediately, without waiting for the kubelet to confirm')

    .option('--wait <boolean>', 'wait until the objects are gone', 'true')

    .option('-i, --interactive', 'list the objects and ask first')
    .option('--raw <path>', 'send a DELETE to this path')
    .option('--ignore-not-found', 'do not fail if an object does not exist')
    .option('--dry-run <strategy>', 'none, server or client', 'none')
    .option('-o, --output <format>', 'name prints type/name only')
    .action(targetAction(context, async () => (await import('./delete.ts')).remove));
};
