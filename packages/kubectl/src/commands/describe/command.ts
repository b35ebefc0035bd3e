import type { CommandDefinition } from '../../command-line/context.ts';
import { type ObjectFlags, objectCommand, targetAction } from '../../command-line/object-command.ts';

export interface DescribeFlags extends ObjectFlags {
  readonly selector?: string;
  readonly allNamespaces?: boolean;
  readonly showEvents?: string | boolean;
}

export const describeCommand: CommandDefinition = (parent, context) => {
  objectCommand(parent, 'describe')
    .description('Show details of objects, with their events')
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names or name prefixes')
    .option('-l, --selector <labels>', 'label selector')
    .option('-A, --all-namespaces', 'across all namespaces')
    .option('--show-events <boolean>', 'include events; by default only for a single object')
    .action(targetAction(context, async () => (await import('./describe.ts')).describeAll));
};
