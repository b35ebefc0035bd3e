import { existsSync } from 'node:fs';
import { type Lease, resources } from '@wherry/api';
import { columnsOf, fitTable } from '@wherry/kubectl';
import { Exit } from '@wherry/kubectl/failure';
import { NOT_HEALTHY_CODE, statusColumns, statusRow } from '@wherry/presets';
import { hostPorts } from '../container/record.ts';
import { printWrapped } from '../context/columns.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import { activeFaults, faultLines } from '../operations/active-faults.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { type MachineStatus, observeMachine, type ProgramStatus, problemsOf } from './observe.ts';
import { type VersionedProgram, withVersions } from './versions.ts';

const LEASES_MS_MAX = 3000;

/** All machines, with the leaders among schedulers and controller-managers if the API can tell them. */
export async function observeCluster(cluster: MachineCluster): Promise<readonly MachineStatus[]> {
  const [leases, machines] = await Promise.all([
    readLeases(cluster),
    Promise.all(cluster.machines.map((machine) => observeMachine(cluster, machine))),
  ]);
  const holdsLease = ({ program, node, state }: ProgramStatus): boolean =>
    state === 'running' &&
    leases.some(({ metadata, spec }) => metadata?.name === program && spec?.holderIdentity?.startsWith(`${node}_`));
  return machines.map((machine) => ({
    ...machine,
    programs: machine.programs.map((program) => ({ ...program, leader: program.leader || holdsLease(program) })),
  }));
}

async function readLeases({ layout }: MachineCluster): Promise<readonly Lease[]> {
  if (!existsSync(layout.kubeconfig)) return [];
  const options = { namespace: 'kube-system', signal: AbortSignal.timeout(LEASES_MS_MAX) };
  // Without the API no Lease is renewed, so there is no leader. The API servers' own rows show that failure.
  return withAdminClient(layout, async (client) => (await client.list(resources.leases, options)).items).catch(
    () => [],
  );
}

/**
 * `wherry status` for machines.
 * @throws Exit unless everything is healthy or JSON is asked for
 */
export async function showMachineStatus(cluster: MachineCluster, output: 'json' | undefined): Promise<void> {
  const { context, layout, record, balancer } = cluster;
  const { out } = context.terminal;
  const say = (text: string): void => printWrapped(context, text);
  const columns = columnsOf(context);
  const observed = await observeCluster(cluster);
  const machines = [
    ...observed.map(({ name, address, state, bare }) => ({ name, address, state, bare })),
    { name: balancer.name, address: balancer.address, state: await balancer.state(), bare: false },
  ].map((machine) => ({ ...machine, container: `${record.prefix}-${machine.name}` }));
  const versioned = observed.map((status) => withVersions(cluster, cluster.machine(status.name), status));
  const daemons = (await Promise.all(versioned)).flat();
  const isWhole = machines.every(({ state, bare }) => state === 'running' && (record.bare || !bare));
  const healthy = isWhole && observed.flatMap(problemsOf).length === 0;
  if (output === 'json') {
    const faults = await activeFaults(context, layout);
    const runsOfficial = (program: string): boolean =>
      daemons.some((daemon) => daemon.program === program && daemon.implementation === 'official');
    const official = record.upgradable ? record.official.filter(runsOfficial) : record.official;
    const status = { healthy, daemons, machines, official, failures: 'upstream', faults };
    return out(JSON.stringify(status, undefined, 2));
  }

  if (machines.every(({ state }) => state === 'stopped' || state === 'missing')) {
    say(`Cluster "${layout.name}" is down: ${cluster.quote('up')} resumes it`);
    throw new Exit(NOT_HEALTHY_CODE);
  }
  const rows = machines.map((each) => [each.name, each.bare ? 'bare' : each.state, each.address, each.container]);
  out(fitTable(['MACHINE', 'STATE', 'ADDRESS', 'CONTAINER'], rows, columns, ['ADDRESS']));
  const header = [...statusColumns, 'PROGRAM', 'VERSION'];
  out(`\n${fitTable(header, daemons.map(rowOf), columns, ['KIND', 'PID', 'ADDRESSES'])}\n`);
  for (const machine of observed.filter(({ problem }) => problem !== undefined)) say(problemsOf(machine).join());
  const published = hostPorts(record).map((port) => `${LOOPBACK}:${port}`);
  say(`These are processes and addresses on the machines. Published: ${published.join(', ')}`);
  for (const line of await faultLines(context, layout)) say(line);
  if (!healthy) throw new Exit(NOT_HEALTHY_CODE);
}

function rowOf(daemon: VersionedProgram): string[] {
  const row = statusRow(daemon, { isGone: daemon.state === 'gone', ...(daemon.pid > 0 && { pid: daemon.pid }) });
  return [...row, daemon.implementation ?? '-', daemon.version ?? '-'];
}
