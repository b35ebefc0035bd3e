import { type CommandDefinition, clusterOption } from '@wherry/clusters/home';
import { collect, collectArray } from '@wherry/kubectl';
import { Option } from 'commander';
import { openCluster } from '../clusters/open.ts';
import type { JoinFlags } from '../joining/join.ts';

/** `wherry join`: like `kubeadm join`, for worker nodes. */
export const joinCommand: CommandDefinition = (parent, context) => {
  parent
    .command('join <host:port>')
    .description(
      'join this host to a cluster as a node; "wherry token create --print-join-command" prints the arguments',
    )
    .addOption(clusterOption())
    .requiredOption('--token <token>', 'bootstrap token, [a-z0-9]{6}.[a-z0-9]{16}')
    .option(
      '--discovery-token-ca-cert-hash <hash>',
      "sha256:… hash of the cluster CA's public key; may be repeated",
      collect,
      [],
    )
    .option(
      '--discovery-token-unsafe-skip-ca-verification',
      'trust any server that knows the token, without --discovery-token-ca-cert-hash',
    )
    .option('--discovery-timeout <duration>', 'how long to try to reach the cluster', '5m0s')
    .option('--node-name <name>', 'name of the node (default: the hostname)')
    .option(
      '--node-ip <address>',
      'address of the node, or one per IP family: 192.0.2.14,2001:db8::14 (default: the source address towards the API server)',
    )
    .addOption(
      new Option('--runtime <runtime>', 'run real containers, or simulate them')
        .choices(['docker', 'hollow'])
        .default('docker'),
    )
    .option(
      '--container-runtime-endpoint <url>',
      'address of the Docker engine (default: $DOCKER_HOST, or /var/run/docker.sock)',
    )
    .option('--kubelet-arg <name=value>', 'extra flag for the kubelet; may be repeated', collectArray, [])
    .option('--proxy-arg <name=value>', 'extra flag for the proxy; may be repeated', collectArray, [])
    .option('--out <folder>', 'write the kubelet bootstrap files to this folder and start nothing (for systemd)')
    .action(async (endpoint: string, flags: JoinFlags, command) => {
      const provider = openCluster(context, command, { hasOtherTarget: flags.out !== undefined });
      await provider.requireOwnDaemons(command, 'run "kubeadm token create --print-join-command"');
      await (await import('../joining/join.ts')).join(context, endpoint, flags);
    });
};
