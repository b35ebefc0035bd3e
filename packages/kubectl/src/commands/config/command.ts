import type { CommandDefinition } from '../../command-line/context.ts';
import { collect, collectArray } from '../../command-line/flags.ts';

export interface ConfigFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
}
export interface ViewFlags extends ConfigFlags {
  readonly minify?: boolean;
  readonly raw?: boolean;
  readonly flatten?: boolean;
  readonly output?: string;
}
export interface GetContextsFlags extends ConfigFlags {
  readonly output?: string;
  readonly headers: boolean;
}
export interface SetContextFlags extends ConfigFlags {
  readonly current?: boolean;
  readonly namespace?: string;
  readonly cluster?: string;
  readonly user?: string;
}

export interface SetEntryFlags extends ConfigFlags {
  readonly server?: string;
  readonly tlsServerName?: string;
  readonly proxyUrl?: string;
  readonly certificateAuthority?: string;
  readonly clientCertificate?: string;
  readonly clientKey?: string;
  readonly token?: string;
  readonly execCommand?: string;
  readonly execApiVersion?: string;
  readonly execInteractiveMode?: string;
  readonly insecureSkipTlsVerify?: string;
  readonly embedCerts?: boolean;
  readonly execArg?: readonly string[];
  readonly execEnv?: readonly string[];
}

export const configCommand: CommandDefinition = (parent, context) => {
  const config = parent.command('config').description('View and modify the kubeconfig');
  const load = () => import('./config.ts');
  const locked = async (flags: ConfigFlags, change: () => Promise<void>) =>
    (await load()).locked(context, flags, change);
  const define = (usage: string, description: string) =>
    config
      .command(usage)
      .description(description)
      .option(
        '--kubeconfig <file>',
        'kubeconfig to use (default: that of the cluster that $WHERRY_CLUSTER and $KUBECONFIG agree on, else of "default")',
      );
  define('view', 'Print the kubeconfig, with credentials redacted')
    .option('--minify', 'only the current context, its cluster and its user')
    .option('--raw', 'include credentials')
    .option('--flatten', 'include credentials, and the content of the files that it names')
    .option('--context <name>', 'with --minify: the context to keep')
    .option('-o, --output <format>', 'yaml, json or jsonpath=…', 'yaml')
    .action(async (flags: ViewFlags) => (await load()).view(context, flags));
  define('current-context', 'Print the name of the current context').action(async (flags: ConfigFlags) =>
    (await load()).currentContext(context, flags),
  );
  define('get-contexts [names...]', 'List contexts')
    .option('-o, --output <format>', 'name')
    .option('--no-headers', 'do not print headers')
    .action(async (names: readonly string[], flags: GetContextsFlags) =>
      (await load()).getContexts(context, names, flags),
    );
  define('use-context <name>', 'Set the current context')
    .alias('use')
    .action(async (name: string, flags: ConfigFlags) =>
      locked(flags, async () => (await load()).useContext(context, name, flags)),
    );
  define('set-context [name]', 'Modify or create a context: wherry config set-context --current --namespace=web')
    .option('--current', 'modify the current context')
    .option('-n, --namespace <name>', 'namespace of the context')
    .option('--cluster <name>', 'cluster of the context')
    .option('--user <name>', 'user of the context')
    .action(async (name: string | undefined, flags: SetContextFlags) =>
      locked(flags, async () => (await load()).setContext(context, name, flags)),
    );
  define('rename-context <name> <new-name>', 'Rename a context').action(
    async (name: string, newName: string, flags: ConfigFlags) =>
      locked(flags, async () => (await load()).renameContext(context, name, newName, flags)),
  );
  for (const kind of ['context', 'cluster', 'user'] as const) {
    define(`delete-${kind} <name>`, `Delete a ${kind}`).action(async (name: string, flags: ConfigFlags) =>
      locked(flags, async () => (await load()).deleteEntry(context, `${kind}s`, name, flags)),
    );
  }
  const entries = () => import('./entries.ts');
  define('set-cluster <name>', 'Modify or create a cluster')
    .option('--server <url>', 'address of the API server')
    .option('--certificate-authority <file>', 'certificate of its CA')
    .option('--embed-certs', 'store the content of the file, not its path')
    .option('--tls-server-name <name>', 'name to expect in its certificate')
    .option('--proxy-url <url>', 'proxy through which it is reached')
    .option('--insecure-skip-tls-verify <boolean>', 'trust any certificate')
    .action(async (name: string, flags: SetEntryFlags) =>
      locked(flags, async () => (await entries()).setCluster(context, name, flags)),
    );
  define('set-credentials <name>', 'Modify or create a user')
    .option('--token <token>', 'bearer token')
    .option('--client-certificate <file>', 'client certificate')
    .option('--client-key <file>', 'its key')
    .option('--embed-certs', 'store the content of the files, not their paths')
    .option('--exec-command <program>', 'program that prints a credential')
    .option('--exec-api-version <version>', 'API version of that credential')
    .option('--exec-arg <argument>', 'argument of the program; may be repeated', collect)
    .option('--exec-env <name=value>', 'variable of the program; may be repeated', collectArray)
    .option('--exec-interactive-mode <mode>', 'Never, IfAvailable or Always')
    .action(async (name: string, flags: SetEntryFlags) =>
      locked(flags, async () => (await entries()).setCredentials(context, name, flags)),
    );
  define('set <property> <value>', 'Set one field: wherry config set clusters.lab.server https://lab:6443').action(
    async (property: string, value: string, flags: ConfigFlags) =>
      locked(flags, async () => (await entries()).setProperty(context, property, value, flags)),
  );
  define('unset <property>', 'Remove one field or entry: wherry config unset users.ann').action(
    async (property: string, flags: ConfigFlags) =>
      locked(flags, async () => (await entries()).setProperty(context, property, undefined, flags)),
  );
  define('get-clusters', 'List clusters').action(async (flags: ConfigFlags) =>
    (await load()).getNames(context, 'clusters', flags),
  );
  define('get-users', 'List users').action(async (flags: ConfigFlags) =>
    (await load()).getNames(context, 'users', flags),
  );
};
