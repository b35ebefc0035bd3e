import type { CommandDefinition } from '@wherry/clusters/home';
import { type ConnectionFlags, collect, withConnectionFlags } from '@wherry/kubectl';
import { providerEvenIfDamaged, targetOfKubeconfig } from '../clusters/open.ts';
import type { CreateTokenFlags } from '../joining/tokens.ts';

/** `wherry token`: like `kubeadm token`. */
export const tokenCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('token').description('manage the bootstrap tokens with which hosts join');
  const work = () => import('../joining/tokens.ts');
  withConnectionFlags(group.command('create [token]'))
    .description('create a token, and print it or a join command')
    .option('--ttl <duration>', 'how long the token is valid; 0 means forever', '24h0m0s')
    .option('--usages <usages>', 'ways in which the token can be used', splitNames, ['signing', 'authentication'])
    .option('--groups <groups>', 'extra groups that the token authenticates as', splitNames, [
      'system:bootstrappers:kubeadm:default-node-token',
    ])
    .option('--description <text>', 'description of the token', '')
    .option('--print-join-command', 'print the whole "wherry join" command')
    .action(async (token: string | undefined, flags: CreateTokenFlags) => {
      const target = flags.server === undefined ? await targetOfKubeconfig(context, flags) : undefined;
      const local = target && { layout: target.layout, obstacle: providerEvenIfDamaged(target).joinObstacle };
      await (await work()).createToken(context, token, flags, local);
    });
  withConnectionFlags(group.command('list'))
    .description('list tokens')
    .action(async (flags: ConnectionFlags) => (await work()).listTokens(context, flags));
  withConnectionFlags(group.command('delete <tokens...>'))
    .description('delete tokens, given in full or by ID')
    .action(async (tokens: readonly string[], flags: ConnectionFlags) =>
      (await work()).deleteTokens(context, tokens, flags),
    );
  group
    .command('generate')
    .description('print a random token without creating it on the server')
    .action(async () => (await work()).generateToken(context));
};

/** Splits a comma-separated value. It replaces the default instead of adding to it. */
function splitNames(value: string): readonly string[] {
  return collect(value, undefined).filter((name) => name !== '');
}
