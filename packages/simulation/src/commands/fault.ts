import { type CustomResourceDefinition, resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { formatDuration, messageOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { type Context, table } from '@wherry/kubectl/portable';
import {
  checkResourceInCluster,
  describeFault,
  describeFaultKinds,
  type FaultFlags,
  HITS_NOT_KNOWN,
  parseFaultFlags,
} from '@wherry/lab';
import { faultOptions, MITIGATED_NOTE, secondsLeft } from '@wherry/presets';
import type { Command } from 'commander';
import { whyNotSimulatedFault } from '../cluster/faults.ts';
import type { ClusterAccess } from './cluster-access.ts';
import { NeedsRealCluster } from './needs-real.ts';

const REQUEST_MS_MAX = 10_000;

const TARGETS = `
Targets:
  store-2, kubelet-node-1         one daemon, as "status" names it
  store, apiserver                all daemons of a kind
  node-1                          a node: its kubelet and proxy
  store-leader, store-followers   by current role; store-follower picks one; also for schedulers and controller-managers
  pods/default/web                one pod, for pause and disconnect-node
  user/jane, agent/my-operator    one client of the API, by its user or by a part of its User-Agent
  serviceaccount/default/web      the same, by namespace and ServiceAccount
  a,b                             several targets

Examples:
  fault add pause scheduler-leader --for 20s
  fault add partition store-leader store-followers --for 30s
  fault add delay apiserver store --delay 200ms --jitter 50ms
  fault add kill-node node-2 --for 10m
  fault add limit-cpu apiserver --percent 20 --for 5m
  fault add lag-watch user/system:kube-controller-manager --resource pods --delay 20s`;

export function faultCommand(parent: Command, { terminal, clock }: Context, access: ClusterAccess): void {
  const { cluster } = access;
  const { faults } = cluster;
  const group = parent.command('fault').description('Inject faults into the cluster, and clear them');
  const add = group
    .command('add <kind> <targets...>')
    .description('inject a fault for a limited time; "fault kinds" lists the kinds')
    .addHelpText('after', TARGETS);
  for (const [flag, help, initial] of faultOptions) add.option(flag, help, initial);
  add.action(async (kind: string, targets: readonly string[], flags: FaultFlags) => {
    const request = parseFaultFlags(kind, targets, flags);
    const reason = whyNotSimulatedFault(request);
    if (reason !== undefined) throw new NeedsRealCluster(`This fault needs a real cluster: ${reason}`);
    await checkResourceInCluster(request, () => listDefinitions(access), terminal.err);
    const { id } = await faults.begin(request);
    terminal.out(`${id}: ${describeFault(request)}; ends in ${formatDuration(request.forMs)} of virtual time`);
    if (cluster.settings.failures === 'mitigated') terminal.err(MITIGATED_NOTE);
  });
  group
    .command('kinds')
    .description('list the kinds of faults')
    .action(() => terminal.out(table(['KIND', 'WHAT HAPPENS'], describeFaultKinds())));
  group
    .command('list')
    .description('list the active faults, and how often each has hit')
    .action(async () => {
      const rows: string[][] = [];
      for (const fault of faults.inForce) {
        const { id, request, endsAt } = fault;
        const hits = (await faults.hitsOf(fault)) ?? HITS_NOT_KNOWN;
        rows.push([id, describeFault(request), `${secondsLeft(endsAt, clock.now())}s`, String(hits)]);
      }
      terminal.out(rows.length === 0 ? 'No faults' : table(['ID', 'FAULT', 'ENDS IN', 'HITS'], rows));
    });
  group
    .command('clear [id]')
    .description('end a fault, or all of them with --all')
    .option('--all', 'end all faults')
    .action(async (given: string | undefined, { all }: { readonly all?: true }) => {
      if (given === undefined && all === undefined) throw new Failure('Name a fault, or end all with --all');
      if (given !== undefined && !faults.active.has(given)) throw new Failure(`There is no fault "${given}"`);
      const ids = given === undefined ? [...faults.active.keys()].reverse() : [given];
      for (const id of ids) {
        await faults.end(id);
        terminal.out(`${id} ended`);
      }
      if (faults.active.size > 0) return;
      await cluster.untilReady().catch((error: unknown) => {
        // A daemon that exits as a consequence of the fault comes back by itself.
        if (![...cluster.processes.values()].some(({ restarts }) => restarts.backingOff)) throw error;
        terminal.err(`  ! ${messageOf(error)}`);
      });
    });
}

function listDefinitions({
  cluster,
  connect,
}: ClusterAccess): Promise<{ readonly items: readonly CustomResourceDefinition[] }> {
  const timeout = new AbortController();
  const timer = cluster.world.clock.setTimer(REQUEST_MS_MAX, () => timeout.abort(new Error('the API does not answer')));
  return new ApiClient(connect())
    .list(resources.customresourcedefinitions, { signal: timeout.signal })
    .finally(() => timer.cancel());
}
