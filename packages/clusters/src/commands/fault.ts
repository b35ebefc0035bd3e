import { Failure } from '@wherry/kubectl/failure';
import type { FaultFlags } from '@wherry/lab';
import type { Command } from 'commander';
import { type CommandHost, withCluster } from './host.ts';

/**
 * `wherry fault`: injects single faults by hand. `wherry lab` runs scripted experiments.
 * @returns the group
 */
export function faultCommands(parent: Command, host: CommandHost): Command {
  const { context } = host;
  const group = parent.command('fault').description('inject faults into a running cluster, and clear them');
  const define = (usage: string, description: string): Command =>
    host.withClusterFlags(group.command(usage).description(description));

  const add = define(
    'add <kind> <targets...>',
    'inject a fault for a limited time; "wherry fault kinds" lists the kinds',
  );
  for (const [flag, help, initial] of faultOptions) {
    add.option(flag, help, initial);
  }
  add
    .addHelpText('after', TARGETS)
    .action((kind: string, targets: string[], flags: FaultFlags, command) =>
      withCluster(host, command, 'operate', ({ addFault }, cluster) =>
        addFault(context, cluster, kind, targets, flags),
      ),
    );
  group
    .command('kinds')
    .description('list the kinds of faults')
    .action(async () => (await host.loadActions()).listFaultKinds(context));
  define('list', 'list the active faults, and how often each has hit').action((_, command) =>
    withCluster(host, command, 'faults', ({ listFaults }, cluster) => listFaults(context, cluster)),
  );
  define('clear [id]', 'end a fault, or all of them with --all')
    .option('--all', 'end all faults, including those of experiments')
    .action((id: string | undefined, { all = false }, command) => {
      if (id === undefined && !all) {
        throw new Failure('Name a fault, or end all with --all');
      }
      return withCluster(host, command, 'operate', ({ clearFaults }, cluster) => clearFaults(context, cluster, id));
    });
  return group;
}

/** The options of `wherry fault add`: flag, help and default. */
const faultOptions: readonly (readonly [string, string, string?])[] = [
  ['--for <duration>', 'how long the fault lasts', '60s'],
  ['--delay <duration>', 'added delay'],
  ['--jitter <duration>', 'maximum random delay on top of --delay'],
  ['--percent <number>', 'percentage of packets to drop; for slow-cpu and limit-cpu, of one core'],
  ['--memory <amount>', 'memory limit, for example 400Mi; +100Mi is that much more than the daemon uses'],
  ['--field <change>', 'field to override, for example deployments/default/web:spec.replicas=9'],
  ['--skew <duration>', 'clock offset, for example 1h or -30s'],
  ['--rate <factor>', 'clock speed; 1 is normal'],
  ['--one-way', 'affect only traffic from the first target to the second'],
  ['--resource <name>', "affect only a client's requests for this resource, for example pods or jobs.batch/status"],
  ['--verb <verb>', "affect only a client's requests with this verb, for example create"],
  ['--status <code>', 'status code of the error: 503 for refuse-requests and 504 for lose-response by default'],
  ['--times <count>', 'affect only this many requests'],
  ['--after <count>', 'for cut-off: how many writes of the client succeed first'],
  ['--expire', 'for stall-watch: drop the held events at the end, so that the client gets 410 and lists again'],
];

const TARGETS = `
Targets:
  store-2, kubelet-node-1           one daemon, as "wherry status" names it
  store, apiserver                  all daemons of a kind
  node-1                            a node: its kubelet and proxy
  store-leader, store-followers     by current role; store-follower picks one follower; also for
                                    schedulers and controller-managers
  pods/default/web                  one pod on a real node, for pause, disconnect-node and slow-cpu
  user/jane, agent/my-operator      one client of the API, by its user or by a part of its User-Agent
  serviceaccount/default/web        the same, by namespace and ServiceAccount
  a,b                               several targets
  docker                            as the second target of partition, delay and packet-loss: a kubelet's engine;
                                    for kill: the engine itself, if wherry started it
  control-plane-2, control-plane    after "up --kubeadm": a machine, or all control planes
  host, 192.0.2.12                  with --host: the two ends of partition and packet-loss

Examples:
  wherry fault add pause scheduler-leader --for 20s
  wherry fault add partition store-leader store-followers --for 30s
  wherry fault add delay apiserver store --delay 200ms --jitter 50ms
  wherry fault add partition kubelet-node-1 docker
  wherry fault add limit-cpu apiserver --percent 20 --for 5m
  wherry fault add lose-response agent/my-operator --resource configmaps --times 1
  wherry fault add kill-node node-2 --for 10m`;
