import type { CommandDefinition } from '../../command-line/context.ts';
import { type SelectorFlags, withSelector } from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand, targetAction } from '../../command-line/object-command.ts';

export interface DeleteFlags extends ObjectFlags, SelectorFlags {
  readonly fieldSelector?: string;
  readonly allNamespaces?: boolean;
  readonly gracePeriod: string;
  readonly now?: boolean;
  readonly force?: boolean;
  readonly cascade: string | boolean;
  readonly wait: string | boolean;
  readonly timeout: string;
  readonly ignoreNotFound?: boolean;
  readonly dryRun: string;
  readonly output?: string;
}

export const deleteCommand: CommandDefinition = (parent, context) => {
  withSelector(objectCommand(parent, 'delete'))
    .description('Delete objects by name, selector or manifest, and wait until they are gone')
    .argument('[type]', 'type or type/name')
    .argument('[names...]', 'names of objects of this type')
    .option('--field-selector <fields>', 'field selector')
    .option('-A, --all-namespaces', 'with --all or a selector: in all namespaces')
    .option('--grace-period <seconds>', 'grace period; -1 uses the object’s own', '-1')
    .option('--now', 'grace period of 1 second')
    .option('--force', 'delete immediately, without waiting for the kubelet to confirm')
    .option('--cascade <strategy>', 'how to delete dependents: background, foreground or orphan', 'background')
    .option('--wait <boolean>', 'wait until the objects are gone', 'true')
    .option('--timeout <duration>', 'how long to wait, for example 1m; 0s waits forever', '0s')
    .option('--ignore-not-found', 'do not fail if an object does not exist')
    .option('--dry-run <strategy>', 'none, server or client', 'none')
    .option('-o, --output <format>', 'name prints type/name only')
    .action(targetAction(context, async () => (await import('./delete.ts')).remove));
};
