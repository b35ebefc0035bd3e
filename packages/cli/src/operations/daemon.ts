import { didYouMean } from '@wherry/formats';
import { table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor, noDataMessage, notRunningMessage, startMessage } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { rejectHeld } from '../daemons/holds.ts';
import { findDaemon, isBackingOff, type ObservedDaemon } from '../daemons/records.ts';
import { killDaemon, killOnRequest } from '../daemons/stop.ts';
import { signalProcess } from '../host/process-identity.ts';
import { restartDaemon } from '../lifecycle/restart-daemon.ts';
import { waitForStarted } from '../lifecycle/wait-for-started.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { knownSpecs, requireKnown } from '../specs/joined-node.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { finishDataSwitch } from '../state/data-switch.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { withLockInTurn } from '../state/lock.ts';
import { setAsideData } from '../store/membership.ts';
import { warnOfFaults } from './active-faults.ts';
import { allDaemons } from './all-daemons.ts';

export async function list(context: Context, cluster: string): Promise<void> {
  const layout = clusterLayout(context.home, cluster);
  requireKnown(layout);
  const rows = allDaemons(context, layout).map(({ record, state }) => [
    record.spec.name,
    record.spec.kind,
    state === 'gone' ? '-' : String(record.process.pid),
    state,
    record.startedAt || '-',
  ]);
  context.terminal.out(table(['NAME', 'KIND', 'PID', 'STATE', 'STARTED'], rows));
}

export async function kill(context: Context, cluster: string, name: string, loseData = false): Promise<void> {
  const daemon = requireRunning(context, cluster, name, isBackingOff);
  const { spec } = daemon.record;
  if (loseData && spec.kind !== 'store') throw new Failure(noDataMessage(spec.name));
  await killOnRequest(context, clusterLayout(context.home, cluster), daemon, '"wherry daemon kill"');
  const aside = loseData ? await setAsideData(context, cluster, spec.name) : undefined;
  context.terminal.out(`${spec.name} killed${aside === undefined ? '' : `; its data is now in ${aside}`}`);
}

export async function pause(context: Context, cluster: string, name: string): Promise<void> {
  const daemon = requireRunning(context, cluster, name);
  signalProcess(daemon.record.process, 'SIGSTOP');
  context.terminal.out(`${daemon.record.spec.name} paused`);
}

export async function resume(context: Context, cluster: string, name: string): Promise<void> {
  const daemon = requireRunning(context, cluster, name);
  rejectHeld(context, clusterLayout(context.home, cluster), daemon.record.spec, 'paused');
  signalProcess(daemon.record.process, 'SIGCONT');
  context.terminal.out(`${daemon.record.spec.name} resumed`);
}

/** Starts a stopped daemon, and waits until it is healthy. Does nothing if it is running. */
export async function start(context: Context, cluster: string, name: string): Promise<void> {
  const layout = clusterLayout(context.home, cluster);
  const find = () => select(knownSpecs(layout, readHostInfo(context)), name, layout);
  const { name: own } = find();
  rejectHeld(context, layout, find(), findDaemon(layout, own)?.state ?? 'gone');
  const started = await withLockInTurn(context, layout, async () => {
    await finishDataSwitch(layout);
    // A process that has lost its record still holds the ports.
    const earlier = allDaemons(context, layout).find(({ record }) => record.spec.name === own);
    if (earlier?.recordProblem !== undefined && earlier.state !== 'gone') await killDaemon(context, earlier);
    return restartDaemon(context, layout, find());
  });
  if (!started && findDaemon(layout, own)?.state === 'paused')
    throw new Failure(`${own} is paused: ${hintFor(layout, `daemon resume ${own}`)} lets it run`);
  if (started) await waitForStarted(context, layout, [own]).finally(() => warnOfFaults(context, layout));
  context.terminal.out(startMessage(own, started));
}

/**
 * @param countsAsRunning tells this of a daemon whose process is gone
 * @throws Failure if the daemon is not running
 */
function requireRunning(
  context: Context,
  cluster: string,
  name: string,
  countsAsRunning?: (daemon: ObservedDaemon) => boolean,
): ObservedDaemon {
  const layout = clusterLayout(context.home, cluster);
  const daemons = allDaemons(context, layout);
  const specs = daemons.map(({ record }) => record.spec);
  const spec = select(specs, name, layout);
  const daemon = daemons.find(({ record }) => record.spec.name === spec.name);
  if (daemon === undefined || (daemon.state === 'gone' && !countsAsRunning?.(daemon))) {
    throw new Failure(notRunningMessage(spec.name, layout));
  }
  return daemon;
}

/**
 * Finds a daemon by name or kind.
 * @throws Failure if none or several match
 */
export function select(specs: readonly DaemonSpec[], name: string, layout: Pick<ClusterLayout, 'name'>): DaemonSpec {
  const exact = specs.find((spec) => spec.name === name);
  if (exact !== undefined) return exact;
  const ofKind = specs.filter((spec) => spec.kind === name);
  const [only] = ofKind;
  if (only !== undefined && ofKind.length === 1) return only;
  const names = (ofKind.length > 0 ? ofKind : specs).map((spec) => spec.name).join(', ');
  if (ofKind.length > 1)
    throw new Failure(`Cluster "${layout.name}" has several of kind "${name}": name one of ${names}`);
  const choices = specs.flatMap((spec) => [spec.name, spec.kind]);
  const advice = didYouMean(name, choices) ?? (names === '' ? ': it is down' : `: it has ${names}`);
  throw new Failure(`Cluster "${layout.name}" has no daemon "${name}"${advice}`);
}
