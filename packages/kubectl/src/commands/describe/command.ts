import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, type FileFlags, withConnectionFlags, withFiles } from '../../command-line/flags.ts';

export interface DescribeFlags extends ConnectionFlags, FileFlags {
  readonly selector?: string;
  readonly allNamespaces?: boolean;
  readonly showEvents: string | boolean;
}

export const describeCommand: CommandDefinition = (parent, context) => {
  withFiles(withConnectionFlags(parent.command('describe')))
    .description('Show details of objects, with their events')
    .argument('[type]', 'type, or type/name')
    .argument('[names...]', 'names or name prefixes')
    .option('-l, --selector <labels>', 'label selector')
    .option('-A, --all-namespaces', 'across all namespaces')
    .option('--show-events <boolean>', 'include events', 'true')
    .action(async (type: string | undefined, names: readonly string[], flags: DescribeFlags) =>
      (await import('./describe.ts')).describeAll(context, type === undefined ? [] : [type, ...names], flags),
    );
};
