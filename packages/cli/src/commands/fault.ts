import type { FaultFlags } from '@wherry/lab';
import { faultOptions } from '@wherry/presets';
import { type Command, type CommandOptions, Option } from 'commander';
import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import type { SiteFlags } from '../lab/fault-actions.ts';
import { clusterCommand } from './options.ts';

/** `wherry fault`: injects single faults by hand. `wherry lab` runs scripted experiments. */
export const faultCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('fault').description('inject faults into a running cluster, and clear them');
  const actions = () => import('../lab/fault-actions.ts');
  async function withSite<T extends SiteFlags>(flags: T, command: Command, needsEngine = false): Promise<T> {
    const hasOtherTarget = flags.compose !== undefined || flags.host !== undefined;
    const { faultSite } = await openCluster(context, command, { hasOtherTarget }).enter();
    return faultSite === undefined ? flags : { ...flags, site: await faultSite(needsEngine) };
  }
  const add = siteCommand(
    group,
    'add <kind> <targets...>',
    'inject a fault for a limited time; "wherry fault kinds" lists the kinds',
  );
  for (const [flag, help, initial] of faultOptions) add.option(flag, help, initial);
  add
    .addHelpText('after', targets)
    .action(async (kind: string, targets: string[], flags: FaultFlags & SiteFlags, command) => {
      const located = await withSite(flags, command, true);
      await (await actions()).addFault(context, kind, targets, located);
    });
  group
    .command('kinds')
    .description('list the kinds of faults')
    .action(async () => (await actions()).listKinds(context));
  siteCommand(group, 'list', 'list the active faults, and how often each has hit').action(
    async (flags: SiteFlags, command) => {
      const located = await withSite(flags, command);
      await (await actions()).listFaults(context, located);
    },
  );
  siteCommand(group, 'clear [id]', 'end a fault, or all of them with --all')
    .option('--all', 'end all faults, including those of experiments')
    .action(async (id: string | undefined, { all, ...flags }: SiteFlags & { readonly all?: true }, command) => {
      const located = await withSite(flags, command);
      const { chosenFaults, clearFaults } = await actions();
      await clearFaults(context, located, chosenFaults(id, all));
    });
  siteCommand(group, 'keep', 'end faults when they expire', { hidden: true }).action(
    async (flags: SiteFlags, command) => {
      const located = await withSite(flags, command);
      await (await actions()).keep(context, located);
    },
  );
};

function siteCommand(group: Command, usage: string, description: string, options: CommandOptions = {}): Command {
  return clusterCommand(group, usage, description, options)
    .option('--compose [project]', "target the docker-compose cluster (default: this repository's project)")
    .addOption(
      new Option('--host', 'target the daemons on this host that were started with "daemon exec"').conflicts('compose'),
    );
}

const targets = `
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
  worker-1, balancer                with --compose: a service
  host, 192.0.2.12                  with --host: the two ends of partition and packet-loss

Examples:
  wherry fault add pause scheduler-leader --for 20s
  wherry fault add partition store-leader store-followers --for 30s
  wherry fault add delay apiserver store --delay 200ms --jitter 50ms
  wherry fault add partition kubelet-node-1 docker
  wherry fault add limit-cpu apiserver --percent 20 --for 5m
  wherry fault add lose-response agent/my-operator --resource configmaps --times 1
  wherry fault add disconnect-node worker-2 --compose
  wherry fault add partition host 192.0.2.12,192.0.2.13 --host`;
