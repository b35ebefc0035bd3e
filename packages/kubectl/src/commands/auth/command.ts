import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags } from '../../command-line/flags.ts';

export interface CanIFlags extends ConnectionFlags {
  readonly allNamespaces?: boolean;
  readonly quiet?: boolean;
  readonly list?: boolean;
  readonly subresource?: string;
  readonly headers: boolean;
}
export interface WhoAmIFlags extends ConnectionFlags {
  readonly output?: string;
}

export const authCommand: CommandDefinition = (parent, context) => {
  const auth = parent.command('auth').description('Inspect your identity and permissions');
  const load = () => import('./auth.ts');
  withConnectionFlags(auth.command('can-i'))
    .description('Check whether an action is allowed: wherry auth can-i create pods, can-i get /healthz, can-i --list')
    .argument('[args...]', 'verb, then a type, type/name or a path')
    .option('-A, --all-namespaces', 'in all namespaces')
    .option('-q, --quiet', 'print nothing; the exit code tells: 0 is yes, 1 is no')
    .option('--list', 'list all allowed actions')
    .option('--subresource <name>', 'for example log or scale')
    .option('--no-headers', 'do not print headers')
    .action(async (args: readonly string[], flags: CanIFlags) => (await load()).canI(context, args, flags));
  withConnectionFlags(auth.command('whoami'))
    .description('Show the user that you are authenticated as')
    .option('-o, --output <format>', 'json, yaml or jsonpath=…')
    .action(async (flags: WhoAmIFlags) => (await load()).whoAmI(context, flags));
};
