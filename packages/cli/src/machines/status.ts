import { existsSync } from 'node:fs';
import { type Lease, resources } from '@wherry/api';
import type { ClusterStatus } from '@wherry/lab';
import { hostPorts } from '../container/record.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { type MachineStatus, observeMachine, type ProgramStatus, problemsOf } from './observe.ts';
import { withVersions } from './versions.ts';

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

export async function machineStatus(cluster: MachineCluster): Promise<ClusterStatus> {
  const { record, balancer } = cluster;
  const observed = await observeCluster(cluster);
  const machines = [
    ...observed.map(({ name, address, state, bare }) => ({ name, address, state, bare })),
    { name: balancer.name, address: balancer.address, state: await balancer.state(), bare: false },
  ].map((machine) => ({ ...machine, container: `${record.prefix}-${machine.name}` }));
  const versioned = observed.map((status) => withVersions(cluster, cluster.machine(status.name), status));
  const daemons = (await Promise.all(versioned)).flat();
  const isWhole = machines.every(({ state, bare }) => state === 'running' && (record.bare || !bare));
  const runsOfficial = (program: string): boolean =>
    daemons.some((daemon) => daemon.program === program && daemon.implementation === 'official');
  const official = record.upgradable ? record.official.filter(runsOfficial) : record.official;
  const status = {
    daemons,
    isIntact: isWhole && observed.flatMap(problemsOf).length === 0,
    fields: { machines, official },
  };
  if (machines.every(({ state }) => state === 'stopped' || state === 'missing')) {
    return { ...status, resumeWith: cluster.quote('up') };
  }
  const rows = machines.map((each) => [each.name, each.bare ? 'bare' : each.state, each.address, each.container]);
  const published = hostPorts(record).map((port) => `${LOOPBACK}:${port}`);
  return {
    ...status,
    hosts: { header: ['MACHINE', 'STATE', 'ADDRESS', 'CONTAINER'], rows, expendable: ['ADDRESS'] },
    columns: [
      { header: 'PROGRAM', cells: daemons.map(({ implementation }) => implementation ?? '-') },
      { header: 'VERSION', cells: daemons.map(({ version }) => version ?? '-') },
    ],
    notes: [
      ...observed.filter(({ problem }) => problem !== undefined).flatMap(problemsOf),
      `These are processes and addresses on the machines. Published: ${published.join(', ')}`,
    ],
  };
}
