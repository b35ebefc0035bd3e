import { type ClusterLayout, type Context, type ProcessIdentity, signalProcess, stateOf } from '@wherry/clusters/home';
import { describeError } from '@wherry/kubectl/failure';
import type { DaemonKind } from '../state/daemon-spec.ts';
import { findOrphans, rejectMovedDaemon } from './orphans.ts';
import {
  type DaemonRecord,
  damagedRecords,
  findDaemon,
  type ObservedDaemon,
  removeRecord,
  writeRecord,
} from './records.ts';

/** Slightly longer than the daemons' usual shutdown deadline. After it they are killed. */
export const STOP_MS_MAX = 12_000;
/** How long an API server gets to leave the endpoints, after which only open watches delay its end. */
const WITHDRAWAL_MS = { own: 250, official: 2_000 };
const POLL_MS = 10;

/** Clients stop before their servers, so that they can release leases and write a final status. */
const phases: readonly (readonly DaemonKind[])[] = [
  [
    'kubelet',
    'hollow-nodes',
    'proxy',
    'dns',
    'ingress',
    'vertical-pod-autoscaler',
    'metrics-server',
    'local-path',
    'scheduler',
    'controller-manager',
    'cloud-controller-manager',
  ],
  ['apiserver', 'balancer', 'containerd'],
  ['store'],
];

/** Groups daemons into phases; those of one phase can stop concurrently. */
export function inStoppingOrder(daemons: readonly ObservedDaemon[]): readonly (readonly ObservedDaemon[])[] {
  const isEtcd = ({ record: { spec } }: ObservedDaemon) => spec.kind === 'store' && spec.official !== undefined;
  const others = daemons.filter((daemon) => !isEtcd(daemon));
  return [
    ...phases.map((kinds) => others.filter((daemon) => kinds.includes(daemon.record.spec.kind))),
    // One at a time: etcd's leader would try for seconds to hand over to a member that is stopping too.
    ...daemons.filter(isEtcd).map((member) => [member]),
  ];
}

/**
 * Stops daemons in order and removes their records.
 * @returns the names of those that had to be killed
 */
export async function stopDaemons(
  context: Context,
  layout: ClusterLayout,
  daemons: readonly ObservedDaemon[],
): Promise<readonly string[]> {
  const killed: string[] = [];
  for (const group of inStoppingOrder(daemons)) {
    await Promise.all(
      group.map(async (daemon) => {
        if (!(await stopPromptly(context, daemon))) {
          killed.push(daemon.record.spec.name);
        }
        await removeRecord(layout, daemon.record.spec.name);
      }),
    );
  }
  return killed;
}

/**
 * Works like `stopDaemon`, but sends an API server SIGTERM twice. The server serves its open watches for a minute after
 * the first signal, and exits at once at the second.
 * @returns false if the daemon had to be killed
 */
export async function stopPromptly(context: Context, daemon: ObservedDaemon): Promise<boolean> {
  const { record } = daemon;
  if (record.spec.kind === 'apiserver') {
    await cancelRestart(context, record);
    signalProcess(record.process, 'SIGTERM');
    await waitForExit(context, record.process, WITHDRAWAL_MS[record.spec.official === undefined ? 'own' : 'official']);
  }
  return stopDaemon(context, daemon);
}

/**
 * Sends SIGTERM and waits.
 * @returns false if the daemon had to be killed
 */
export async function stopDaemon(context: Context, { record }: ObservedDaemon): Promise<boolean> {
  await cancelRestart(context, record);
  if (!signalProcess(record.process, 'SIGTERM')) {
    return true;
  }
  // A paused process handles SIGTERM only after it is resumed.
  signalProcess(record.process, 'SIGCONT');
  if (await waitForExit(context, record.process, STOP_MS_MAX)) {
    return true;
  }
  await killProcess(context, record.process);
  return false;
}

/** Kills a daemon with SIGKILL and waits for it to exit. */
export async function killDaemon(context: Context, { record }: ObservedDaemon): Promise<void> {
  await cancelRestart(context, record);
  await killProcess(context, record.process);
}

/** Kills a daemon as the user has asked, and notes the command in its record, since its log cannot tell. */
export async function killOnRequest(
  context: Context,
  layout: ClusterLayout,
  daemon: ObservedDaemon,
  command: string,
): Promise<void> {
  await killDaemon(context, daemon);
  const { name } = daemon.record.spec;
  const record = findDaemon(layout, name)?.record;
  // The daemon may have no record, or may have been started again.
  if (record?.process.pid !== daemon.record.process.pid) {
    return;
  }
  try {
    await writeRecord(layout, { ...record, killedBy: command });
  } catch (error) {
    context.terminal.err(`Warning: cannot note in its record that ${name} was killed: ${describeError(error)}`);
  }
}

/** Ends a daemon's restarter, unless that is this process. */
export async function cancelRestart(context: Context, { restarter }: DaemonRecord): Promise<void> {
  if (restarter !== undefined && restarter.pid !== context.pid) {
    await killProcess(context, restarter);
  }
}

export async function killProcess(context: Context, identity: ProcessIdentity): Promise<void> {
  if (signalProcess(identity, 'SIGKILL')) {
    await waitForExit(context, identity, STOP_MS_MAX);
  }
}

/** Kills the daemons that `findOrphans` finds. Their state is unknown, so there is no graceful shutdown. */
export async function killOrphans(context: Context, layout: ClusterLayout): Promise<void> {
  const orphans = findOrphans(layout);
  for (const orphan of orphans) {
    rejectMovedDaemon(layout, orphan);
  }
  await Promise.all(orphans.map((identity) => killProcess(context, identity)));
  for (const name of damagedRecords(layout)) {
    await removeRecord(layout, name);
  }
}

/** @returns false if the process still runs after `msMax` */
export async function waitForExit(context: Context, identity: ProcessIdentity, msMax: number): Promise<boolean> {
  const deadlineMs = context.clock.monotonicMs() + msMax;
  while (stateOf(identity) !== 'gone') {
    if (context.clock.monotonicMs() > deadlineMs) {
      return false;
    }
    await context.clock.sleep(POLL_MS);
  }
  return true;
}
