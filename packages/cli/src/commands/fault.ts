import { Failure } from '@wherry/kubectl/failure';
import { type Command, type CommandOptions, Option } from 'commander';
import type { CommandDefinition } from '../context.ts';
import { type ClusterFlag, clusterCommand } from './options.ts';

/** Where: in the cluster of `--name`, unless one of these is given. */
export interface SiteFlags extends ClusterFlag {
  readonly compose?: string | true;
  readonly host?: true;
}

/** As they were typed. */
export interface AddFlags extends SiteFlags {
  readonly for: string;
  readonly delay?: string;
  readonly jitter?: string;
  readonly percent?: string;
  readonly skew?: string;
  readonly rate?: string;
  readonly oneWay?: true;
  readonly field?: string;
}

/** `wherry fault …`: breaks a running cluster by hand; `wherry lab` does it by the book. */
export const faultCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('fault').description('break parts of a running cluster, and mend them');
  const actions = () => import('../lab/fault-actions.ts');
  siteCommand(group, 'add <kind> <targets...>', 'make something fail for a while; "wherry fault kinds" tells what')
    .option('--for <duration>', 'how long; then it ends by itself', '60s')
    .option('--delay <duration>', 'how much longer things take')
    .option('--jitter <duration>', 'up to so much more, at random')
    .option('--percent <number>', 'how many packets are lost')
    .option('--field <change>', 'which field is wrong, and how: deployments/default/web:spec.replicas=9')
    .option('--skew <duration>', 'how wrong a clock is, for example 1h or -30s')
    .option('--rate <factor>', 'how fast a clock runs')
    .option('--one-way', 'only what the first target says to the second')
    .addHelpText('after', targets)
    .action(async (kind: string, targets: string[], flags: AddFlags) => {
      const { addFault, parseRequest } = await actions();
      await addFault(context, flags, parseRequest(kind, targets, flags));
    });
  group
    .command('kinds')
    .description('list what can fail')
    .action(async () => (await actions()).listKinds(context));
  siteCommand(group, 'list', 'list the faults in force').action(async (flags: SiteFlags) =>
    (await actions()).listFaults(context, flags),
  );
  siteCommand(group, 'clear [id]', 'end a fault, or all of them with --all')
    .option('--all', 'every fault, whoever made it')
    .action(async (id: string | undefined, { all, ...flags }: SiteFlags & { readonly all?: true }) => {
      if (id === undefined && all === undefined) throw new Failure('Name a fault, or end all with --all');
      await (await actions()).clearFaults(context, flags, id ?? { all: true });
    });
  siteCommand(group, 'keep', 'end faults when their time is over', { hidden: true }).action(async (flags: SiteFlags) =>
    (await actions()).keep(context, flags),
  );
};

function siteCommand(group: Command, usage: string, description: string, options: CommandOptions = {}): Command {
  return clusterCommand(group, usage, description, options)
    .option('--compose [project]', "in the cluster of docker-compose instead (default: this repository's project)")
    .addOption(
      new Option('--host', 'on this host instead, whose daemons were started one by one').conflicts('compose'),
    );
}

const targets = `
Targets:
  store-2, kubelet-node-1           one daemon, as "wherry status" names it
  store, apiserver                  all of a kind
  node-1                            a node: its kubelet and proxy
  store-leader, store-followers     by what they are at that moment, store-follower being one of them; also of
                                    schedulers and controller-managers
  a,b                               several of these
  docker                            as the second target of cut, delay and drop: a kubelet's engine; of kill: the
                                    engine itself, if wherry started it
  worker-1, balancer                with --compose: a service
  host, 192.0.2.12                  with --host: the two ends of cut and drop

Examples:
  wherry fault add pause scheduler-leader --for 20s
  wherry fault add cut store-leader store-followers --for 30s
  wherry fault add delay apiserver store --delay 200ms --jitter 50ms
  wherry fault add cut kubelet-node-1 docker
  wherry fault add unplug worker-2 --compose
  wherry fault add cut host 192.0.2.12,192.0.2.13 --host`;
