import { isIPv4 } from 'node:net';
import { InvalidArgumentError, Option } from 'commander';
import { shippedPath } from '../bundles/invocation.ts';
import type { UpFlags } from '../cluster/config.ts';
import { extraFlagOptions } from '../cluster/extra-flags.ts';
import type { CommandDefinition } from '../context.ts';
import { type ClusterFlag, clusterCommand, parseCount, parsePort } from './options.ts';

const collect = (change: string, before: readonly string[] = []): readonly string[] => [...before, change];

function parseAddress(text: string): string {
  if (!isIPv4(text)) throw new InvalidArgumentError('It must be an IPv4 address, such as 127.0.0.1.');
  return text;
}

export const upCommand: CommandDefinition = (parent, context) => {
  const command = clusterCommand(parent, 'up', 'start a cluster on this machine, or resume it')
    .option('--nodes <count>', 'virtual nodes; 0 starts a control plane alone, without Docker (default: 3)', parseCount)
    .option('--hollow-nodes <count>', 'simulated nodes beside them, in one process (default: 0)', parseCount)
    .option('--stores <count>', 'members of the store: 1, 3 or 5, for good (default: 1)', parseCount)
    .option('--etcd-servers <urls>', 'keep the objects in this etcd instead of a store of our own')
    .option('--etcd-cafile <file>', 'CA of the etcd (PEM)')
    .option('--etcd-certfile <file>', 'client certificate for the etcd (PEM)')
    .option('--etcd-keyfile <file>', 'key of that certificate (PEM)')
    .option('--etcd-prefix <prefix>', "what the cluster's keys begin with (default: /registry)")
    .option('--apiservers <count>', 'API servers; several stand behind a balancer (default: 1)', parseCount)
    .option('--schedulers <count>', 'schedulers (default: 1)', parseCount)
    .option('--controller-managers <count>', 'controller-managers (default: 1)', parseCount)
    .option('--dns <count>', 'name servers; pods ask any of them (default: 1)', parseCount)
    .addOption(
      new Option('--runtime <kind>', 'real containers, or pretended ones (default: docker)').choices([
        'docker',
        'hollow',
      ]),
    )
    .addOption(new Option('--profile <name>', 'timings, see below (default: upstream)').choices(['upstream', 'fast']))
    .addOption(
      new Option('--ip-family <family>', 'addresses of nodes, pods and Services, for good (default: ipv4)').choices([
        'ipv4',
        'dual',
      ]),
    )
    .option('--enable-fault-injection', 'let "wherry fault" and the failure lab break its daemons from inside')
    .option('--vertical-pod-autoscaler', 'size pods by what they use')
    .option('--no-vertical-pod-autoscaler', 'do not, or no longer (default)')
    .option('--port <port>', 'port of the API server, or of the balancer (default: 6443, or a free one)', parsePort)
    .option(
      '--bind-address <address>',
      "listen on this address, loopback and the nodes' bridge only (default: 0.0.0.0, all addresses)",
      parseAddress,
    )
    .option(
      '--publish <[port:]target>',
      'reach a NodePort, or ingress port 80 or 443, at 127.0.0.1:port; port- takes it back',
      collect,
    )
    .option('--in-container', 'run the cluster inside a container (default: where it cannot run on the host)')
    .option('-y, --yes', 'install missing packages without asking')
    .option('--timeout <duration>', 'how long to wait for each step (default: 30s to 60s, env: WHERRY_TIMEOUT)')
    .addHelpText('after', () => `${profiles}\nThe manual is in ${shippedPath(context, 'docs')}.`)
    .action(async ({ name, timeout, ...flags }: ClusterFlag & UpFlags & { readonly timeout?: string }) => {
      const { runUp } = await import('../cluster/run-up.ts');
      const environment = { ...context.environment, ...(timeout === undefined ? {} : { WHERRY_TIMEOUT: timeout }) };
      await runUp({ ...context, environment }, name, flags);
    });
  for (const { option, kind } of extraFlagOptions)
    command.option(`--${option} <flag=value>`, `a flag for each ${kind}, see below`, collect);
};

const profiles = `
Profiles:
  upstream  Kubernetes' own timings: a silent node is NotReady after 50 s, its pods are evicted after 300 s more;
            a dead scheduler or controller-manager is replaced by a standby after 15 s.
  fast      For tests and for watching: NotReady after 4 s (checked every 0.5 s), evicted after 2 s more,
            node leases renewed every second, node status every second; standbys take over after 6 s;
            a deleted namespace is emptied after 1 s instead of 5 s.

Flags for daemons:
  --etcd-arg pre-vote=false  gives one, in place of a generated one of that name; it is kept. May be repeated.
  --etcd-arg pre-vote-       takes it back. Name files by absolute paths.

A second "wherry up" is harmless: it starts what does not run, restarts what changed, and leaves the rest alone.
Flags that are not given stay as they were.`;
