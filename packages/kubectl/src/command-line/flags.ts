import { type Command, Option } from 'commander';
import { type DryRun, parseDryRun } from './dry-run.ts';
import { parseOutput } from './output-format.ts';

/** The flags of every command that connects to an API server: kubectl's `ConfigFlags`. */
export interface ConnectionFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly namespace?: string;
  readonly server?: string;
  readonly token?: string;
  readonly as?: string;
  readonly asGroup?: readonly string[];
}

const CONNECTION_GROUP = 'Cluster:';

export function withConnectionFlags(command: Command): Command {
  return command
    .configureHelp({ groupItems: connectionFlagsLast })
    .optionsGroup(CONNECTION_GROUP)
    .option('-n, --namespace <name>', 'namespace of the request')
    .option(
      '--kubeconfig <file>',
      'kubeconfig to use (default: $KUBECONFIG, else that of the local cluster $WHERRY_CLUSTER or "default")',
    )
    .option('--context <name>', 'kubeconfig context to use')
    .option('-s, --server <url>', 'address of the API server')
    .option('--token <token>', 'bearer token for authentication')
    .option('--as <user>', 'user to impersonate')
    .option('--as-group <group>', 'group to impersonate; may be repeated', collectArray)
    .optionsGroup('Options:');
}

/** Lists a command's own flags before the connection flags in its help. */
function connectionFlagsLast<T extends Command | Option>(
  _: T[],
  visible: T[],
  groupOf: (item: T) => string,
): Map<string, T[]> {
  const groups = Map.groupBy(visible, groupOf);
  const last = groups.get(CONNECTION_GROUP);
  if (last === undefined) return groups;
  groups.delete(CONNECTION_GROUP);
  return groups.set(CONNECTION_GROUP, last);
}

/** Validates --output while parsing, so that nothing is written when the result could not be printed. */
export function checkedOutput(text: string): string {
  parseOutput(text);
  return text;
}

/** Collects a repeatable flag whose values may also be separated by commas, like pflag's StringSlice. */
export function collect(value: string, previous: readonly string[] | undefined): readonly string[] {
  return [...(previous ?? []), ...value.split(',')];
}

/** Collects a repeatable flag whose values may contain commas, like pflag's StringArray. */
export function collectArray(value: string, previous: readonly string[] | undefined): readonly string[] {
  return [...(previous ?? []), value];
}

export interface FileFlags {
  readonly filename?: readonly string[];
  readonly recursive?: boolean;
}

export function withFiles(command: Command): Command {
  return command
    .option('-f, --filename <path>', 'file, directory, URL or - for standard input; may be repeated', collect)
    .option('-R, --recursive', 'read directories recursively');
}

export interface SelectorFlags {
  readonly selector?: string;
  readonly all?: boolean;
}

export function withSelector(command: Command): Command {
  return command
    .option('-l, --selector <labels>', 'label selector, for example app=web,tier!=db')
    .option('--all', 'select all objects of the type in the namespace');
}

export interface WriteFlags {
  readonly dryRun: DryRun;
  readonly output?: string;
  readonly fieldManager?: string;
}

export function withWrite(command: Command): Command {
  return command
    .option('--dry-run <strategy>', 'none, server (send without storing) or client (only print)', parseDryRun, 'none')
    .option(
      '-o, --output <format>',
      'print the object as json, yaml, name, jsonpath=… instead of a message',
      checkedOutput,
    )
    .addOption(new Option('--field-manager <name>', 'name of the field manager').hideHelp());
}
