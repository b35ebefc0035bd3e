import { Option } from 'commander';
import type { CommandDefinition } from '../../command-line/context.ts';
import { checkedOutput, collect } from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand, targetAction } from '../../command-line/object-command.ts';

export interface GetFlags extends ObjectFlags {
  readonly allNamespaces?: boolean;
  readonly output?: string;
  readonly selector?: string;
  readonly fieldSelector?: string;
  readonly showLabels?: boolean;
  readonly showKind?: boolean;
  readonly showManagedFields?: boolean;
  readonly labelColumns?: readonly string[];
  readonly headers: boolean;
  readonly watch?: boolean;
  readonly watchOnly?: boolean;
  readonly outputWatchEvents?: boolean;
  readonly sortBy?: string;
  readonly ignoreNotFound?: boolean;
  readonly raw?: string;
  readonly subresource?: string;
}

const OUTPUT_HELP =
  'wide, json, yaml, kyaml, name, jsonpath=TEMPLATE, jsonpath-as-json=, jsonpath-file=, go-template=, go-template-file=, custom-columns=HEADING:PATH,… or custom-columns-file=';

export const getCommand: CommandDefinition = (parent, context) => {
  objectCommand(parent, 'get')
    .description('Show objects: wherry get pods, get deploy/web -o yaml, get all -A')
    .argument('[type]', 'type, type/name, comma-separated types, or a category such as all')
    .argument('[names...]', 'names of objects of this type')
    .option('-A, --all-namespaces', 'across all namespaces')
    .option('-o, --output <format>', OUTPUT_HELP, checkedOutput)
    .option('-l, --selector <labels>', 'label selector, for example app=web,tier!=db')
    .option('--field-selector <fields>', 'field selector, for example status.phase=Running')
    .option('--show-labels', 'add a column with the labels')
    .option('--show-kind', 'prefix each name with its type')
    .option('--show-managed-fields', 'keep metadata.managedFields in json and yaml')
    .option('-L, --label-columns <keys>', 'add columns with these labels', collect)
    .option('--no-headers', 'do not print headers')
    .option('-w, --watch', 'watch for changes')
    .option('--watch-only', 'watch for changes without listing first')
    .option('--output-watch-events', 'with --watch: print each event’s type')
    .option('--sort-by <path>', 'sort by a JSONPath, for example .metadata.name')
    .option('--ignore-not-found', 'do not fail if an object does not exist')
    .option('--template <template>', 'the template of -o go-template or -o jsonpath')
    .option('--subresource <name>', 'show this subresource of the named objects: status, scale or resize')
    .addOption(new Option('--chunk-size <count>', 'has no effect on the result: a list is read whole').hideHelp())
    .option('--raw <path>', 'print the server’s response to a GET of this path')
    .action(targetAction(context, async () => (await import('./get.ts')).get));
};
