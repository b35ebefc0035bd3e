import { type CommandDefinition, clusterOption } from '@wherry/clusters/home';
import { collect } from '@wherry/kubectl';
import { type Command, Option } from 'commander';
import { shippedPath } from '../bundles/invocation.ts';
import { providerOf, type ReachOptions, reachDaemons, targetOf } from '../clusters/open.ts';
import type { PkiFolderOptions } from '../pki/folder.ts';
import type { InitOptions } from '../pki/init.ts';
import type { KubeconfigOptions } from '../pki/kubeconfig.ts';
import type { NodeOptions } from '../pki/node.ts';
import type { RenewOptions } from '../pki/renew.ts';
import type { RotateOptions } from '../pki/rotate.ts';
import type { MemberOptions } from '../pki/store.ts';
import { validityOption } from '../pki/validity-option.ts';
import { clusterCommand } from './options.ts';

const USE_CERTS_PHASE = 'use "kubeadm init phase certs" and the files in /etc/kubernetes/pki';

/** `wherry pki`: creates certificates for clusters that are assembled by hand, and renews them. */
export const pkiCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('pki').description('create and renew certificates and kubeconfigs');
  const reach = (command: Command, instead = USE_CERTS_PHASE, options: ReachOptions = {}) =>
    reachDaemons(context, command, instead, { hasOtherTarget: command.opts()['out'] !== undefined, ...options });
  withPkiFolder(group.command('init'))
    .description("create a cluster's CAs, certificates and admin kubeconfig; valid ones are kept")
    .option(
      '--apiserver-address <address>',
      'additional address or name of the API server; may be repeated',
      collect,
      [],
    )
    .action(async (flags: InitOptions, command) => {
      await reach(command);
      await (await import('../pki/init.ts')).initPki(context, flags);
    });
  withPkiFolder(group.command('node <node>'))
    .description("create a node's certificates; valid ones are kept")
    .option('--address <address>', 'address of the node; may be repeated', collect, [])
    .option('--server <url>', 'URL of the API server; also writes the folder nodes/<node> to copy to the node')
    .action(async (node: string, flags: NodeOptions, command) => {
      await reach(command);
      await (await import('../pki/node.ts')).nodePki(context, node, flags);
    });
  withPkiFolder(group.command('store <member>'))
    .description('create the certificates of a store member on its own host; valid ones are kept')
    .option('--address <address>', 'address or name of the member; may be repeated', collect, [])
    .action(async (member: string, flags: MemberOptions, command) => {
      await reach(command);
      await (await import('../pki/store.ts')).storePki(context, member, flags);
    });
  withPkiFolder(group.command('kubeconfig <identity>'))
    .description('write the kubeconfig of admin, scheduler, controller-manager, proxy, dns or node/<name>')
    .requiredOption('--server <url>', 'URL of the API server')
    .requiredOption('--file <file>', 'output file')
    .action(async (identity: string, flags: KubeconfigOptions, command) => {
      await reach(command, 'run "kubeadm kubeconfig user --client-name NAME"', {
        writes: flags.file,
        writesKubeconfig: true,
        worksWhenDown: true,
      });
      await (await import('../pki/kubeconfig.ts')).writeKubeconfig(context, identity, flags);
    });
  withPkiFolder(group.command('expiration'))
    .description('show when certificates expire')
    .action(async (flags: PkiFolderOptions, command) => {
      await reach(command, 'run "kubeadm certs check-expiration"', { acceptsAnyFolder: true, worksWhenDown: true });
      await (await import('../pki/renew.ts')).showExpiration(context, flags);
    });
  withPkiFolder(group.command('renew [certificates...]'))
    .description('renew the named certificates (see "pki expiration"), or all of them')
    .addOption(validityOption())
    .action(async (names: readonly string[], flags: RenewOptions, command) => {
      await reach(command, 'run "kubeadm certs renew all"', { changes: 'kubeconfig', worksWhenDown: true });
      await (await import('../pki/renew.ts')).renewCertificates(context, names, flags);
    });
  clusterCommand(group, 'rotate-ca', 'replace the CAs of a cluster created by "wherry up"')
    .addHelpText('after', () => `\nSee ${shippedPath(context, 'docs/operate/certificates.md')}.`)
    .addOption(new Option('--until <phase>', 'stop after this phase').choices(['trust', 'reissue']))
    .option('--force', 'continue even if nodes have joined from other hosts; they must join again')
    .action(async (flags: RotateOptions, command) => {
      await reach(command, USE_CERTS_PHASE, { changes: 'kubeconfig' });
      const cluster = await providerOf(targetOf(context, flags.name)).rotatedCluster?.();
      await (await import('../pki/rotate.ts')).rotateAuthorities(context, flags, cluster);
    });
};

function withPkiFolder(command: Command): Command {
  return command
    .addOption(clusterOption())
    .option('--out <folder>', "folder that holds pki/ (default: the cluster's folder)");
}
