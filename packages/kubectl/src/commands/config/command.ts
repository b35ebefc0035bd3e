import type { CommandDefinition } from '../../command-line/context.ts';

export interface ConfigFlags {
  readonly kubeconfig?: string;
}
export interface ViewFlags extends ConfigFlags {
  readonly minify?: boolean;
  readonly raw?: boolean;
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

export const configCommand: CommandDefinition = (parent, context) => {
  const config = parent.command('config').description('View and modify the kubeconfig');
  const load = () => import('./config.ts');
  const define = (usage: string, description: string) =>
    config
      .command(usage)
      .description(description)
      .option(
        '--kubeconfig <file>',
        'kubeconfig to use (default: $KUBECONFIG, else that of the local cluster $WHERRY_CLUSTER or "default")',
      );
  define('view', 'Print the kubeconfig, with credentials redacted')
    .option('--minify', 'only the current context, its cluster and its user')
    .option('--raw', 'include credentials')
    .option('-o, --output <format>', 'yaml or json', 'yaml')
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
    .action(async (name: string, flags: ConfigFlags) => (await load()).useContext(context, name, flags));
  define('set-context [name]', 'Modify or create a context: wherry config set-context --current --namespace=web')
    .option('--current', 'modify the current context')
    .option('-n, --namespace <name>', 'namespace of the context')
    .option('--cluster <name>', 'cluster of the context')
    .option('--user <name>', 'user of the context')
    .action(async (name: string | undefined, flags: SetContextFlags) =>
      (await load()).setContext(context, name, flags),
    );
  define('rename-context <name> <new-name>', 'Rename a context').action(
    async (name: string, newName: string, flags: ConfigFlags) =>
      (await load()).renameContext(context, name, newName, flags),
  );
  define('delete-context <name>', 'Delete a context').action(async (name: string, flags: ConfigFlags) =>
    (await load()).deleteContext(context, name, flags),
  );
  define('get-clusters', 'List clusters').action(async (flags: ConfigFlags) =>
    (await load()).getNames(context, 'clusters', flags),
  );
  define('get-users', 'List users').action(async (flags: ConfigFlags) =>
    (await load()).getNames(context, 'users', flags),
  );
};
