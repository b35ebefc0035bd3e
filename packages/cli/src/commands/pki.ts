import { parseDuration } from '@wherry/formats';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { shippedPath } from '../bundles/invocation.ts';
import type { CommandDefinition } from '../context.ts';
import type { PlaceOptions } from '../pki-commands/folder.ts';
import type { InitOptions } from '../pki-commands/init.ts';
import type { KubeconfigOptions } from '../pki-commands/kubeconfig.ts';
import type { NodeOptions } from '../pki-commands/node.ts';
import type { RenewOptions } from '../pki-commands/renew.ts';
import type { RotateOptions } from '../pki-commands/rotate.ts';
import type { MemberOptions } from '../pki-commands/store.ts';
import { clusterCommand, clusterOption } from './options.ts';

const several = (value: string, before: readonly string[]): readonly string[] => [...before, value];

/** `wherry pki …`: certificates for clusters that are put together by hand, and their renewal. */
export const pkiCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('pki').description('make certificates and kubeconfigs');
  withPlace(group.command('init'))
    .description("make a cluster's authorities, certificates and the administrator's kubeconfig; what fits is kept")
    .option('--apiserver-address <address>', 'further address or name of the API server; may be repeated', several, [])
    .action(async (flags: InitOptions) => {
      const { initPki } = await import('../pki-commands/init.ts');
      await initPki(context, flags);
    });
  withPlace(group.command('node <node>'))
    .description("make a node's certificates; what fits is kept")
    .option('--address <address>', 'address of the node; may be repeated', several, [])
    .option('--server <url>', 'URL of the API server: also make the folder nodes/<node> to carry to its host')
    .action(async (node: string, flags: NodeOptions) => {
      const { nodePki } = await import('../pki-commands/node.ts');
      await nodePki(context, node, flags);
    });
  withPlace(group.command('store <member>'))
    .description("make the certificates of a store's member on a host of its own; what fits is kept")
    .option('--address <address>', 'address or name of the member; may be repeated', several, [])
    .action(async (member: string, flags: MemberOptions) => {
      const { storePki } = await import('../pki-commands/store.ts');
      await storePki(context, member, flags);
    });
  withPlace(group.command('kubeconfig <identity>'))
    .description('write the kubeconfig of admin, scheduler, controller-manager, proxy, dns or node/<name>')
    .requiredOption('--server <url>', 'URL of the API server')
    .requiredOption('--file <file>', 'where to write it')
    .action(async (identity: string, flags: KubeconfigOptions) => {
      const { writeKubeconfig } = await import('../pki-commands/kubeconfig.ts');
      await writeKubeconfig(context, identity, flags);
    });
  withPlace(group.command('expiration'))
    .description('show when certificates end')
    .action(async (flags: PlaceOptions) => (await import('../pki-commands/renew.ts')).showExpiration(context, flags));
  withPlace(group.command('renew [certificates...]'))
    .description('make certificates anew before their time: all, or those named as "pki expiration" shows them')
    .option('--validity <duration>', 'how long they last', parseValidity, 365 * 86_400_000)
    .action(async (names: readonly string[], flags: RenewOptions) =>
      (await import('../pki-commands/renew.ts')).renewCertificates(context, names, flags),
    );
  clusterCommand(group, 'rotate-ca', 'replace the authorities of a cluster of "wherry up"')
    .addHelpText('after', () => `\nSee ${shippedPath(context, 'docs/certificates.md')}.`)
    .addOption(new Option('--until <phase>', 'stop after this phase').choices(['trust', 'reissue']))
    .option('--force', 'also when nodes have joined from other hosts; they have to join again')
    .action(async (flags: RotateOptions) =>
      (await import('../pki-commands/rotate.ts')).rotateAuthorities(context, flags),
    );
};

function parseValidity(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined || ms < 1000) throw new InvalidArgumentError('It must be a duration such as 8760h.');
  return ms;
}

function withPlace(command: Command): Command {
  return command
    .addOption(clusterOption())
    .option('--out <folder>', "folder that holds pki/ (default: the cluster's folder)");
}
