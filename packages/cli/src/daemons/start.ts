import { createHash } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import type { Duplex } from 'node:stream';
import { type ClusterLayout, type Context, identify, type ProcessIdentity, signalProcess } from '@wherry/clusters/home';
import { rfc3339 } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { isCheckout, programFile } from '../bundles/programs.ts';
import { readRelease } from '../bundles/release-version.ts';
import { spawnDetached } from '../host/spawn-detached.ts';
import { type DaemonKind, type DaemonSpec, programOf } from '../state/daemon-spec.ts';
import { configContents } from './config-files.ts';
import { holdOf } from './holds.ts';
import { limitNewProcess, limitsOf } from './limits.ts';
import { lastLogMessage, logPath, rotateLargeLog } from './logs.ts';
import { daemonSettings, nodeFlags } from './node-flags.ts';
import type { DesiredDaemon } from './plan.ts';
import { type DaemonRecord, findDaemon, writeRecord } from './records.ts';
import { belowRestarter, readDaemonPid } from './restarter.ts';
import { cancelRestart } from './stop.ts';

/** The bundle for a kind of daemon, rebuilt if its sources have changed. */
export function daemonProgram(context: Context, kind: DaemonKind): Promise<string> {
  return programFile(context.root, programOf(kind));
}

/** The file that this daemon runs: upstream's program, or a bundle. */
export const specProgram = async (context: Context, { official, script, kind }: DaemonSpec): Promise<string> =>
  official?.path ?? script ?? (kind === 'containerd' ? kind : daemonProgram(context, kind));

/** This ID lies above those that distributions give to users and groups, and below those of systemd's dynamic users. */
const FIRST_GROUP_ID = 60_600;

/**
 * An official program cannot break its own links, so nftables does, and tells its sockets from others by a group ID
 * that no other daemon of its cluster has. That takes root on Linux.
 */
export const groupOf = ({ userId, platform }: Context, { official, order }: DaemonSpec): number | undefined =>
  official !== undefined && userId === 0 && platform === 'linux' ? FIRST_GROUP_ID + order : undefined;

/**
 * Builds a daemon's full command line and its digest.
 * @param namespace PID of the anchor whose network namespace to enter; `nsenter` execs the daemon
 */
export async function desiredDaemon(
  context: Context,
  spec: DaemonSpec,
  program: string,
  namespace: number | undefined,
): Promise<DesiredDaemon> {
  // containerd gives its own host name to pods with hostNetwork.
  const hostName = spec.kind === 'containerd' ? [`--uts=/proc/${namespace}/ns/uts`] : [];
  const enter = namespace === undefined ? [] : ['nsenter', `--net=/proc/${namespace}/ns/net`, ...hostName, '--'];
  const isBundle = spec.official === undefined && spec.kind !== 'containerd';
  const node = isBundle ? [context.node, ...nodeFlags(spec.kind)] : [];
  const command = [...enter, ...node, program, ...spec.flags];
  const hash = createHash('sha256').update(JSON.stringify(command));
  // In a checkout the bundle's path changes with its contents. In a release it does not, so add the release digest.
  if (spec.official !== undefined) {
    hash.update(spec.official.version);
  } else if (isBundle && !isCheckout(context.root)) {
    hash.update(readRelease(context.root).digest);
  }
  for (const file of spec.files) {
    hash.update(await readFile(file));
  }
  for (const text of await configContents(spec)) {
    hash.update(text);
  }
  return { spec, command, digest: hash.digest('hex') };
}

export type RestartHistory = Pick<DaemonRecord, 'restarts' | 'lastExit'>;

/**
 * Starts a daemon in its own session, so that it outlives this process and its terminal, and writes its record.
 * @param history for a start after a back-off
 * @param settings variables for this start alone, since `daemonEnvironment` keeps them from the next
 */
export async function startDaemon(
  context: Context,
  layout: ClusterLayout,
  daemon: DesiredDaemon,
  history: RestartHistory = {},
  settings: NodeJS.ProcessEnv = {},
): Promise<DaemonRecord> {
  const { spec } = daemon;
  const earlier = findDaemon(layout, spec.name);
  if (earlier !== undefined) {
    await cancelRestart(context, earlier.record);
  }
  await mkdir(layout.logs, { recursive: true, mode: 0o700 });
  const path = logPath(layout, spec.name);
  await rotateLargeLog(path);
  const env = { ...daemonEnvironment(context), ...settings, WHERRY_LOG_FILE: path };
  // containerd makes the root directories of containers with its umask.
  const umask = spec.kind === 'containerd' ? 0o022 : undefined;
  const options = { cwd: layout.folder, env, gid: groupOf(context, spec), umask };
  const command = belowRestarter(context, layout, spec.name, daemon.command);
  const child = await spawnDetached(command, options, { path, flags: 'a' }, ['pipe']).catch((cause: unknown) => {
    throw new Failure(`Cannot start ${spec.name}`, { cause });
  });
  const spawned = child.pid === undefined ? undefined : identify(child.pid);
  const channel = child.stdio[3] as Duplex;
  try {
    const pid = await readDaemonPid(channel);
    const identity = pid === undefined ? undefined : identify(pid);
    return await recordStart(context, layout, daemon, identity, { ...(spawned && { restarter: spawned }), ...history });
  } finally {
    channel.destroy();
  }
}

/** @param identity undefined if the process has ended */
async function recordStart(
  context: Context,
  layout: ClusterLayout,
  { spec, command, digest }: DesiredDaemon,
  identity: ProcessIdentity | undefined,
  restarting: RestartHistory & Pick<DaemonRecord, 'restarter'>,
): Promise<DaemonRecord> {
  if (identity === undefined) {
    throw new Failure(`${spec.name} ended at once: ${await lastLogMessage(layout, spec.name)}`);
  }
  const startedAt = rfc3339(context.clock.now());
  const written: DaemonRecord = { spec, command, digest, process: identity, startedAt, ...restarting };
  try {
    limitNewProcess(limitsOf(layout, spec.name), identity.pid);
    if (holdOf(context, layout, spec)?.state === 'paused') {
      signalProcess(identity, 'SIGSTOP');
    }
    await writeRecord(layout, written);
  } catch (error) {
    // No command would find it, and it would hold its ports.
    signalProcess(identity, 'SIGKILL');
    throw error;
  }
  return written;
}

/** This process's environment without WHERRY_* and ETCD_*, which a daemon would read as flags. */
export function daemonEnvironment(context: Context): NodeJS.ProcessEnv {
  const inherited = Object.entries(context.environment).filter(([name]) => !/^(WHERRY|ETCD)_/.test(name));
  return { ...daemonSettings, ...Object.fromEntries(inherited) };
}
