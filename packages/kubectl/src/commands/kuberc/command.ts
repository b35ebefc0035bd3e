import type { CommandDefinition } from '../../command-line/context.ts';
import { collectArray } from '../../command-line/flags.ts';
import type { SetFlags } from './set.ts';

export const kubercCommand: CommandDefinition = (parent, context) => {
  const kuberc = parent
    .command('kuberc')
    .description('View and modify your aliases and defaults: those in --kuberc, $KUBERC or ~/.kube/kuberc');
  const load = () => import('./kuberc.ts');
  kuberc
    .command('view')
    .description('Print the preferences')
    .option('-o, --output <format>', 'yaml, json or jsonpath=…', 'yaml')
    .action(async ({ output }: { readonly output: string }) => (await load()).view(context, output));
  kuberc
    .command('set')
    .description('Set a preference: wherry kuberc set --section defaults --command get --option output=wide')
    .requiredOption('--section <section>', 'defaults, aliases or credentialplugin')
    .option('--command <command>', 'command of the defaults or the alias, such as "set env"')
    .option('--name <alias>', 'name of the alias')
    .option('--option <flag=value>', 'default of a flag; may be repeated', collectArray)
    .option('--prependarg <argument>', "argument before the alias's own; may be repeated", collectArray)
    .option('--appendarg <argument>', "argument after the alias's own; may be repeated", collectArray)
    .option('--policy <policy>', 'which credential plugins may run: AllowAll, DenyAll or Allowlist')
    .option('--allowlist-entry <command=program>', 'plugin that may run; may be repeated', collectArray)
    .option('--overwrite', 'replace existing defaults or an existing alias')
    .action(async (flags: SetFlags) => (await load()).set(context, flags));
};
