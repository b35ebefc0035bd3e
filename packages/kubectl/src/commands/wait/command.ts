import type { CommandDefinition } from '../../command-line/context.ts';
import { collectArray, type SelectorFlags, withSelector } from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface WaitFlags extends ObjectFlags, SelectorFlags {
  readonly for?: readonly string[];
  readonly timeout: string;
  readonly allNamespaces?: boolean;
  readonly fieldSelector?: string;
  readonly output?: string;
}

export const waitCommand: CommandDefinition = (parent, context) => {
  withSelector(targetCommand(parent, 'wait'))
    .description('Wait for a condition on objects: wherry wait pod/web-1 --for=condition=Ready')
    .option(
      '--for <condition>',
      "create, delete, condition=NAME[=VALUE] or jsonpath='{PATH}'[=VALUE]; may be repeated",
      collectArray,
    )
    .option(
      '--timeout <duration>',
      'how long to wait, for example 2m; 0s checks once, a negative value waits a week',
      '30s',
    )
    .option('-A, --all-namespaces', 'with --all or a selector: in all namespaces')
    .option('--field-selector <fields>', 'field selector')
    .option('-o, --output <format>', 'print the objects as json, yaml, name, jsonpath=…')
    .action(targetAction(context, async () => (await import('./wait.ts')).wait));
};
