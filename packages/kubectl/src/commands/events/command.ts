import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, collect, withConnectionFlags } from '../../command-line/flags.ts';

export interface EventFlags extends ConnectionFlags {
  readonly allNamespaces?: boolean;
  readonly for?: string;
  readonly types?: readonly string[];
  readonly watch?: boolean;
  readonly output?: string;
  readonly headers: boolean;
}

export const eventsCommand: CommandDefinition = (parent, context) => {
  withConnectionFlags(parent.command('events'))
    .description('List events, oldest first')
    .option('-A, --all-namespaces', 'across all namespaces')
    .option('--for <type/name>', 'only events about this object')
    .option('--types <types>', 'only events of these types: Normal or Warning', collect)
    .option('-w, --watch', 'watch for new events')
    .option('-o, --output <format>', 'json, yaml, name, jsonpath=…')
    .option('--no-headers', 'do not print headers')
    .action(async (flags: EventFlags) => (await import('./events.ts')).events(context, flags));
};
