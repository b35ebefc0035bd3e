import { collectArray } from '@wherry/kubectl';
import { Option } from 'commander';
import type { CommandDefinition } from '../context.ts';
import type { JoinFlags } from '../joining/join.ts';
import { clusterOption } from './options.ts';

/** `wherry join`: as kubeadm's, for workers. */
export const joinCommand: CommandDefinition = (parent, context) => {
  parent
    .command('join <host:port>')
    .description('make this host a node of a cluster: "wherry token create --print-join-command" there says how')
    .addOption(clusterOption())
    .requiredOption('--token <token>', 'bootstrap token, [a-z0-9]{6}.[a-z0-9]{16}')
    .option(
      '--discovery-token-ca-cert-hash <hash>',
      "sha256:… of the public key of the cluster's authority; may be repeated",
      collectArray,
      [],
    )
    .option(
      '--discovery-token-unsafe-skip-ca-verification',
      'trust whoever knows the token, without --discovery-token-ca-cert-hash',
    )
    .option('--discovery-timeout <duration>', 'how long to try to reach the cluster', '5m0s')
    .option('--node-name <name>', "name of the node (default: the host's)")
    .option(
      '--node-ip <address>',
      'address of the node, or one of each IP family: 192.0.2.14,2001:db8::14 (default: that from which it reaches the API server)',
    )
    .addOption(
      new Option('--runtime <runtime>', 'real containers, or simulated ones')
        .choices(['docker', 'hollow'])
        .default('docker'),
    )
    .option('--container-runtime-endpoint <url>', 'the Docker engine (default: $DOCKER_HOST, else the usual socket)')
    .option('--kubelet-arg <name=value>', 'further flag of the kubelet; may be repeated', collectArray, [])
    .option('--proxy-arg <name=value>', 'further flag of the proxy; may be repeated', collectArray, [])
    .option('--out <folder>', 'only write what a kubelet needs to this folder, and start nothing: for systemd')
    .action(async (endpoint: string, flags: JoinFlags) => {
      const { join } = await import('../joining/join.ts');
      await join(context, endpoint, flags);
    });
};
