import { type Command, Option } from 'commander';
import { type DryRun, parseDryRun } from './dry-run.ts';
import { checkOutput } from './output-format.ts';

/** The flags of every command that connects to an API server: kubectl's `ConfigFlags`. */
export interface ConnectionFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly namespace?: string;
  readonly server?: string;
  readonly token?: string;
  readonly as?: string;
  readonly asGroup?: readonly string[];
  readonly asUid?: string;
  readonly cluster?: string;
  /** A list belongs to a command's own --user, as in `create rolebinding`. */
  readonly user?: string | readonly string[];
  readonly certificateAuthority?: string;
  readonly clientCertificate?: string;
  readonly clientKey?: string;
  readonly tlsServerName?: string;
  readonly proxyUrl?: string;
  readonly insecureSkipTlsVerify?: boolean;
  readonly warningsAsErrors?: boolean;
  /** Contact no server, and read no kubeconfig. */
  readonly local?: boolean;
  readonly requestTimeout?: string;
  /** The log level. */
  readonly v?: string;
}

const CONNECTION_GROUP = 'Cluster:';

/** Left out of each command's help, as in kubectl. docs/use/kubectl.md lists them. */
const rareConnectionFlags = [
  '--as-uid <uid>',
  '--cluster <name>',
  '--user <name>',
  '--certificate-authority <file>',
  '--client-certificate <file>',
  '--client-key <file>',
  '--tls-server-name <name>',
  '--proxy-url <url>',
  '--insecure-skip-tls-verify',
  '--warnings-as-errors',
  // There is no cache to put there.
  '--cache-dir <directory>',
];

/** Adds flags that help does not show, unless the command has its own of that name. */
export function withHidden(command: Command, ...flags: readonly string[]): Command {
  for (const option of flags.map((text) => new Option(text).hideHelp())) {
    if (!command.options.some(({ long }) => long === option.long)) {
      command.addOption(option);
    }
  }
  return command;
}

export function withConnectionFlags(command: Command): Command {
  return withHidden(command, ...rareConnectionFlags)
    .configureHelp({ groupItems: connectionFlagsLast })
    .optionsGroup(CONNECTION_GROUP)
    .option('-n, --namespace <name>', 'namespace of the request')
    .option(
      '--kubeconfig <file>',
      'kubeconfig to use (default: that of the cluster that $WHERRY_CLUSTER and $KUBECONFIG agree on, else of "default")',
    )
    .option('--context <name>', 'kubeconfig context to use')
    .option('-s, --server <url>', 'address of the API server')
    .option('--token <token>', 'bearer token for authentication')
    .option('--as <user>', 'user to impersonate')
    .option('--as-group <group>', 'group to impersonate; may be repeated', collectArray)
    .option('--request-timeout <duration>', 'time limit of each request, for example 5s (default: none)')
    .option('-v, --v <level>', 'log to standard error: 6 for requests, 7 with headers, 8 with bodies')
    .optionsGroup('Options:')
    .hook('preAction', checkTemplate);
}

/** Joins --template with --output. */
function checkTemplate(command: Command): void {
  const { output, template } = command.opts<{ output?: string; template?: string }>();
  if (template === undefined && !/^(go-template|template|jsonpath)/.test(output ?? '')) {
    return;
  }
  const joined = template === undefined ? output : `${output ?? 'go-template'}=${template}`;
  command.setOptionValue('output', joined);
  checkOutput(joined);
}

/** Lists a command's own flags before the connection flags in its help. */
function connectionFlagsLast<T extends Command | Option>(
  _: T[],
  visible: T[],
  groupOf: (item: T) => string,
): Map<string, T[]> {
  const groups = Map.groupBy(visible, groupOf);
  const last = groups.get(CONNECTION_GROUP);
  if (last === undefined) {
    return groups;
  }
  groups.delete(CONNECTION_GROUP);
  return groups.set(CONNECTION_GROUP, last);
}

/** Validates --output while parsing, so that nothing is written when the result could not be printed. */
export function checkedOutput(text: string): string {
  // The template may follow in --template.
  if (!/^(go-template|template|jsonpath)[a-z-]*$/.test(text)) {
    checkOutput(text);
  }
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

/** A value of -f, or that of -k. */
export type ManifestSource = string | { readonly kustomization: string };

export interface FileFlags {
  readonly filename?: readonly ManifestSource[];
  readonly recursive?: boolean;
}

export function withFiles(command: Command): Command {
  return command
    .option('-f, --filename <path>', 'file, directory, glob, URL or - for standard input; may be repeated', collect)
    .option('-R, --recursive', 'read directories recursively')
    .option('-k, --kustomize <directory>', 'a kustomization, built by an installed kustomize or kubectl')
    .hook('preAction', () => {
      const { filename = [], kustomize } = command.opts<FileFlags & { kustomize?: string }>();
      if (kustomize !== undefined) {
        command.setOptionValue('filename', [...filename, { kustomization: kustomize }]);
      }
    });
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
  readonly showManagedFields?: boolean;
  readonly saveConfig?: boolean;
  /** With --record, this is the command line. */
  readonly changeCause?: string;
}

export function withWrite(command: Command): Command {
  return withHidden(command, '--template <template>', '--show-managed-fields')
    .option('--dry-run <strategy>', 'none, server (send without storing) or client (only print)', parseDryRun, 'none')
    .option(
      '-o, --output <format>',
      'print the object as json, yaml, kyaml, name, jsonpath=… instead of a message',
      checkedOutput,
    )
    .addOption(new Option('--field-manager <name>', 'name of the field manager').hideHelp());
}

export function withLocal(command: Command): Command {
  return command.option('--local', 'change and print the objects of -f, without contacting a server');
}

export function withSaveConfig(command: Command): Command {
  return command.option('--save-config', 'save the manifest in the last-applied annotation, as apply does');
}

export interface OverrideFlags {
  readonly overrides?: string;
  readonly overrideType: string;
}

export function withOverrides(command: Command): Command {
  return command
    .option('--overrides <json>', 'a patch for the generated object')
    .option('--override-type <type>', 'type of that patch: json, merge or strategic', 'merge');
}

/** Adds --record, which kubectl has deprecated and hides. */
export function withRecord(command: Command): Command {
  return withHidden(command, '--record').hook('preAction', () => {
    if (command.opts<{ record?: boolean }>().record === true) {
      command.setOptionValue('changeCause', commandLine(command));
    }
  });
}

/** Upstream: parseCommandArguments in k8s.io/cli-runtime/pkg/genericclioptions/record_flags.go. */
function commandLine(command: Command): string {
  const names = (one: Command | null): readonly string[] => (one === null ? [] : [...names(one.parent), one.name()]);
  const given = command.options.filter(
    (option) => command.getOptionValueSource(option.attributeName()) === 'cli' && option.long !== '--token',
  );
  given.sort((a, b) => (a.name() < b.name() ? -1 : 1));
  const flags = given.flatMap((option) => {
    const values = [command.getOptionValue(option.attributeName())].flat();
    return values.map((value) => `${option.long}=${value}`);
  });
  return [...names(command), ...command.args, ...flags].join(' ');
}

/** The flags of the commands that may delete. */
export interface DeletionFlags {
  readonly force?: boolean;
  readonly gracePeriod: string;
  readonly cascade: string;
  readonly timeout: string;
}

export function withDeletion(command: Command): Command {
  return command
    .option('--grace-period <seconds>', 'grace period of a deletion; -1 uses the object’s own', '-1')
    .option('--cascade <strategy>', 'how to delete dependents: background, foreground or orphan', 'background')
    .option('--timeout <duration>', 'how long to wait for a deletion, for example 1m; 0s waits forever', '0s');
}

export function withPodTimeout(command: Command, byDefault: string): Command {
  return command.option('--pod-running-timeout <duration>', 'how long to wait for a pod', byDefault);
}

export interface SubjectFlags {
  readonly user?: readonly string[];
  readonly group?: readonly string[];
  readonly serviceaccount?: readonly string[];
}

/** The subjects of a role binding. This --user takes the place of the connection's. */
export function withSubjects(command: Command): Command {
  const user = command.options.find(({ long }) => long === '--user');
  if (user !== undefined) {
    user.argParser(collectArray).hideHelp(false);
    user.description = 'a user; may be repeated';
  }
  return command
    .option('--group <name>', 'a group; may be repeated', collectArray)
    .option('--serviceaccount <namespace:name>', 'a service account; may be repeated', collectArray);
}
