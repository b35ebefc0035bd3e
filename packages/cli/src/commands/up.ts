import { isIPv4 } from 'node:net';
import {
  type CommandDefinition,
  failureModeOptions,
  joinRepeats,
  officialOptions,
  parseCount,
  parsePort,
  withWaitLimit,
} from '@wherry/clusters/home';
import { collect, collectArray } from '@wherry/kubectl';
import { extraFlagOptions } from '@wherry/presets';
import { InvalidArgumentError, Option } from 'commander';
import { shippedPath } from '../bundles/invocation.ts';
import { onMachines } from '../clusters/on-machines.ts';
import { providerEvenIfDamaged, targetOf } from '../clusters/open.ts';
import type { MachineFlags } from '../machines/settings.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

function parseAddress(text: string): string {
  if (!isIPv4(text)) {
    throw new InvalidArgumentError('It must be an IPv4 address, such as 127.0.0.1.');
  }
  return text;
}

export const upCommand: CommandDefinition = (parent, context) => {
  const [official, officialDir] = officialOptions();
  const [failures, mitigation] = failureModeOptions('upstream');
  const command = clusterCommand(parent, 'up', 'start a cluster on this computer, or resume it')
    .option(
      '--nodes <count>',
      'number of nodes; 0 starts only a control plane, without Docker (default: 3)',
      parseCount,
    )
    .option(
      '--publish <[port:]target>',
      'forward 127.0.0.1:port to a NodePort, or to ingress port 80 or 443; "port-" removes it',
      collect,
    )
    .addOption(failures)
    .addOption(
      new Option('--profile <name>', 'timing profile, see below (default: upstream)').choices(['upstream', 'fast']),
    )
    .option('-y, --yes', 'install missing packages without asking')
    .option(
      '--timeout <duration>',
      'time limit for each step (default: wait while there is progress, up to 10m; env: WHERRY_TIMEOUT)',
    )
    .optionsGroup('Size:')
    .option(
      '--stores <count>',
      'number of store members: 1, 3, 5 or 7; cannot be changed later (default: 1)',
      parseCount,
    )
    .option(
      '--apiservers <count>',
      'number of API servers; more than one run behind a balancer (default: 1)',
      parseCount,
    )
    .option('--schedulers <count>', 'number of schedulers; with 0, pods stay Pending (default: 1)', parseCount)
    .option(
      '--controller-managers <count>',
      'number of controller-managers; with 0, no controller runs (default: 1)',
      parseCount,
    )
    .option('--dns <count>', 'number of DNS servers (default: 1)', parseCount)
    .option(
      '--hollow-nodes <count>',
      'number of additional nodes without containers, all in one process (default: 0)',
      parseCount,
    )
    .optionsGroup('Machines:')
    .option('--kubeadm', 'make each node a machine with systemd, on which kubeadm installs the cluster; see below')
    .option('--control-planes <count>', 'with --kubeadm: number of control-plane machines (default: 1)', parseCount)
    .option('--addons', 'with --kubeadm: apply the StorageClass, the metrics-server and the ingress controller')
    .option('--bare', 'with --kubeadm: only boot the machines, so that you run "kubeadm init" and "join"')
    .option('--upgradable', 'with --kubeadm: begin on the official 1.36, so that "kubeadm upgrade" leads to Wherry')
    .optionsGroup('Studying failures:')
    .addOption(mitigation)
    .option('--enable-fault-injection', 'let "wherry fault" and the failure lab inject faults into the daemons')
    .option('--bug <names>', 'switch on some of "wherry lab bugs", as in a,b; "name-" switches one off', collect)
    .addOption(official)
    .addOption(officialDir)
    .optionsGroup('Nodes and add-ons:')
    .addOption(
      new Option(
        '--runtime <kind>',
        'container runtime of the nodes; hollow simulates containers (default: docker)',
      ).choices(['docker', 'containerd', 'hollow']),
    )
    .option('--mount <folder[:path]>', 'give the nodes this folder, for hostPath volumes; "path-" removes it', collect)
    .option('--in-container', 'run the cluster inside a container (default: only if it cannot run on the host)')
    .option(
      '--disable <add-ons>',
      'do not run these, to bring your own: some of ingress,metrics-server,local-path,dns; "dns-" enables one again',
      collectArray,
    )
    .option('--vertical-pod-autoscaler', 'run the vertical pod autoscaler')
    .option('--no-vertical-pod-autoscaler', 'do not run it, or stop it (default)')
    .optionsGroup('Network:')
    .option('--port <port>', 'port of the API server, or of the balancer (default: 6443, or a free one)', parsePort)
    .option(
      '--bind-address <address>',
      "also listen on this address, or on all with 0.0.0.0, so that hosts can join (default: only loopback and the nodes' bridge)",
      parseAddress,
    )
    .option(
      '--tls-san <name>',
      "add a name or address to the API server's certificate, such as a VM's public address; may be repeated",
      collect,
    )
    .addOption(
      new Option(
        '--ip-family <family>',
        'IP families of nodes, pods and Services; cannot be changed later (default: ipv4)',
      ).choices(['ipv4', 'dual']),
    )
    .option('--subnet <cidr>', "the nodes' /24 (default: 172.30.0.0/24, or a free one)", joinRepeats)
    .option('--pod-network-cidr <cidr>', "the pods' range (default: 10.244.0.0/16, or a free one)", joinRepeats)
    .option('--service-cidr <cidr>', "the Services' range (default: 10.96.0.0/12, or a free one)", joinRepeats)
    .addOption(
      new Option(
        '--cni <plugin>',
        'connect new pods with this CNI plugin (default: none, the kubelet connects them)',
      ).choices(['bridge', 'ptp', 'none']),
    )
    .addOption(
      new Option(
        '--pod-network <kind>',
        'vxlan tunnels pod traffic among all nodes, auto only to nodes on other links (default: auto)',
      ).choices(['auto', 'vxlan']),
    )
    .addOption(
      new Option('--proxy-mode <mode>', 'data plane of Services (default: auto)').choices([
        'auto',
        'nftables',
        'iptables',
        'ipvs',
        'userspace',
      ]),
    )
    .addOption(
      new Option(
        '--ipvs-scheduler <name>',
        'in ipvs mode: round robin, least connections or source hashing (default: rr)',
      ).choices(['rr', 'lc', 'sh']),
    )
    .optionsGroup('Store:')
    .option('--secrets-encryption', 'encrypt Secrets at rest from now on; see "wherry secrets-encrypt"')
    .option('--etcd-servers <urls>', 'use this etcd instead of the built-in store', joinRepeats)
    .option('--etcd-cafile <file>', 'CA certificate of the etcd (PEM)')
    .option('--etcd-certfile <file>', 'client certificate for the etcd (PEM)')
    .option('--etcd-keyfile <file>', 'key of that certificate (PEM)')
    .option('--etcd-prefix <prefix>', "prefix of the cluster's keys in etcd (default: /registry)")
    .option('--etcd-adopt', 'take over the objects of another cluster that the etcd has under that prefix')
    .optionsGroup('Daemons:')
    .addHelpText('before', examples)
    .addHelpText('after', () => `${profiles}\nMore: ${shippedPath(context, 'docs/use/on-this-computer.md')}`)
    .action(({ name, timeout, ...flags }: ClusterFlag & MachineFlags & { readonly timeout?: string }) => {
      const target = targetOf(withWaitLimit(context, timeout), name);
      const provider = flags.kubeadm ? onMachines(target) : providerEvenIfDamaged(target);
      return provider.up(flags);
    });
  for (const { option, kind } of extraFlagOptions) {
    command.option(
      `--${option} <flag=value>`,
      `extra flag for ${kind.endsWith('s') ? 'the' : 'each'} ${kind}, see below`,
      collectArray,
    );
  }
};

const examples = `Examples:
  wherry up                                a control plane and three nodes
  wherry up --publish 30080                also reach a NodePort on 127.0.0.1
  wherry up --failures upstream            fail as Kubernetes does
  wherry up --name ha --stores 3           a second cluster, with three stores
  wherry up --nodes 0 --hollow-nodes 100   many nodes, without Docker
`;

const profiles = `
With --kubeadm:
  --nodes counts the workers (default: 2); with 0, control planes run the pods.
  --official also takes kubelet and proxy, and "all" includes them.
  --cni none leaves the pod network to an add-on such as Flannel (default: ptp).
  Also: --port, --publish, --subnet, --official-dir, --yes and --timeout.

Profiles:
  upstream  Kubernetes' defaults: an unreachable node is NotReady after 50 s,
            its pods are evicted after 300 s more; a dead scheduler or
            controller-manager is replaced by a standby after 15 s.
  fast      For tests and demos: NotReady after 4 s (checked every 0.5 s),
            evicted after 2 s more; node leases and node status are renewed
            every second; standbys take over after 6 s; a deleted namespace is
            emptied after 1 s instead of 5 s.

Flags for daemons:
  --etcd-arg pre-vote=false  sets a flag, replacing a generated one; later runs
                             keep it. The values of a repeated list flag are
                             joined. Of any other flag the last holds.
  --etcd-arg pre-vote-       removes it. Use absolute paths for files.

"wherry up" is idempotent: it starts what is not running, restarts what changed,
and leaves the rest alone. Omitted flags keep their previous values.`;
