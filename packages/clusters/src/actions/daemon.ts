import { Failure } from '@wherry/kubectl/failure';
import { type Context, table } from '@wherry/kubectl/portable';
import type { Cluster, DaemonState } from '@wherry/lab';
import { heldMessage, hintFor, holdOn } from '@wherry/presets';
import { faultsInForce, warnOfFaults } from './active-faults.ts';
import { findDaemon } from './find.ts';

export async function listDaemons({ terminal }: Context, cluster: Cluster): Promise<void> {
  const daemons = await cluster.daemons();
  const rows = daemons.map(({ name, kind, pid, state, startedAt }) => [
    name,
    kind,
    String(pid ?? '-'),
    state,
    startedAt ?? '-',
  ]);
  terminal.out(table(['NAME', 'KIND', 'PID', 'STATE', 'STARTED'], rows));
}

export async function killDaemon(
  { terminal }: Context,
  cluster: Cluster,
  name: string,
  losesData: boolean,
): Promise<void> {
  const daemon = findDaemon(await cluster.daemons(), name, cluster);
  if (!daemon.backingOff) {
    requireRunning(cluster, daemon);
  }
  if (losesData && daemon.kind !== 'store') {
    throw new Failure(`${daemon.name} has no data to lose: only store members have data`);
  }
  if (losesData && cluster.loseData === undefined) {
    throw new Failure(`Cannot take the data of ${daemon.name}: Wherry does not manage it in cluster "${cluster.name}"`);
  }
  await cluster.kill(daemon.name, '"wherry daemon kill"');
  if (!losesData) {
    terminal.out(`${daemon.name} killed`);
    return;
  }
  const aside = await cluster.loseData?.(daemon.name);
  terminal.out(`${daemon.name} killed; its data is ${aside === undefined ? 'lost' : `now in ${aside}`}`);
}

export async function pauseDaemon({ terminal }: Context, cluster: Cluster, name: string): Promise<void> {
  const daemon = findDaemon(await cluster.daemons(), name, cluster);
  requireRunning(cluster, daemon);
  await cluster.pause(daemon.name);
  terminal.out(`${daemon.name} paused`);
}

export async function resumeDaemon({ terminal }: Context, cluster: Cluster, name: string): Promise<void> {
  const daemon = findDaemon(await cluster.daemons(), name, cluster);
  requireRunning(cluster, daemon);
  rejectHeld(cluster, daemon);
  await cluster.resume(daemon.name);
  terminal.out(`${daemon.name} resumed`);
}

/** Starts a stopped daemon, and waits until it is healthy. Does nothing if it is running. */
export async function startDaemon(context: Context, cluster: Cluster, name: string): Promise<void> {
  try {
    await startAndWait(context, cluster, name);
  } catch (error) {
    if ((await cluster.adoptStoreMember?.(name, error)) !== true) {
      throw error;
    }
    await startAndWait(context, cluster, name);
  }
}

async function startAndWait(context: Context, cluster: Cluster, name: string): Promise<void> {
  const daemons = await cluster.daemons();
  // A cluster that is down lists no daemons, and `start` says whether it can have this one.
  const daemon = daemons.length === 0 ? undefined : findDaemon(daemons, name, cluster);
  const own = daemon?.name ?? name;
  if (daemon !== undefined) {
    rejectHeld(cluster, daemon);
  }
  const isStarted = await cluster.start(own, '"wherry daemon start"');
  if (!isStarted && daemon?.state === 'paused') {
    throw new Failure(`${own} is paused: ${hintFor(cluster, `daemon resume ${own}`)} lets it run`);
  }
  if (isStarted) {
    await untilStarted(context, cluster, [own]).finally(() => warnOfFaults(context, cluster));
  }
  context.terminal.out(`${own} ${isStarted ? 'started' : 'runs already'}`);
}

/** Waits for daemons that were just started, and warns of those that run and are not healthy. */
export async function untilStarted(
  { terminal }: Context,
  cluster: Cluster,
  names: readonly string[],
  isWhole = false,
): Promise<void> {
  for (const problem of await cluster.untilHealthy(names, isWhole)) {
    terminal.err(`  ! ${problem}`);
  }
}

function requireRunning(cluster: Cluster, { name, state }: DaemonState): void {
  if (state === 'gone') {
    throw new Failure(`${name} does not run: start it with ${hintFor(cluster, `daemon start ${name}`)}`);
  }
}

/** A daemon that a fault has killed or paused stays so until the fault ends. */
function rejectHeld(cluster: Cluster, daemon: DaemonState): void {
  const hold = holdOn(faultsInForce(cluster), daemon);
  if (hold?.state === daemon.state) {
    throw new Failure(heldMessage(hold, cluster));
  }
}
