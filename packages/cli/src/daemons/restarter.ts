// Only a parent learns how a process ended. So a daemon that is to be restarted runs below a shell, its restarter, which
// takes next to no memory. When the daemon exits by itself, the shell replaces itself with `wherry daemon exited`.
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { Failure } from '@wherry/kubectl/failure';
import { commandLineFile } from '../bundles/programs.ts';
import type { Context } from '../context/context.ts';
import { identify, type ProcessIdentity } from '../host/process-identity.ts';
import { spawnDetached } from '../host/spawn-detached.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { logPath } from './logs.ts';
import type { DaemonRecord } from './records.ts';

const NAME = 'wherry-restarter';

const readArguments = ['node=$1 cli=$2 home=$3 cluster=$4 daemon=$5', 'shift 5'];
const REPORT_EXIT = 'WHERRY_HOME=$home exec "$node" "$cli" daemon exited "$daemon" "$code" --name "$cluster" 3>&-';

/**
 * The shell writes the daemon's PID to descriptor 3, and continues when that is closed, after the record is written.
 * It does not restart a daemon that has stopped in order, or was ended by HUP, INT, KILL or TERM. But while a fault
 * limits memory, KILL may be the kernel's. The shell runs in the cluster's folder.
 */
const script = [
  ...readArguments,
  '"$@" 3>&- & echo $! >&3',
  'read -r _ <&3',
  'wait $! 2>/dev/null',
  'code=$?',
  'case $code in 0|129|130|143) exit;; 137) grep -qs limit-memory faults/*.json || exit;; esac',
  REPORT_EXIT,
].join('; ');

/** For a daemon that runs without a parent. It ends with the cgroup. */
const memoryScript = [
  ...readArguments,
  'pid=$1 cgroup=$2 code=137',
  'while kill -0 "$pid" 2>/dev/null; do [ -d "$cgroup" ] || exit; sleep 1; done',
  REPORT_EXIT,
].join('; ');

const shellCommand = (context: Context, layout: ClusterLayout, daemon: string, text: string): readonly string[] => [
  'sh',
  '-c',
  text,
  NAME,
  context.node,
  commandLineFile(context.root),
  context.home,
  layout.name,
  daemon,
];

/** The command that runs a daemon's command below its restarter. */
export function belowRestarter(
  context: Context,
  layout: ClusterLayout,
  daemon: string,
  command: readonly string[],
): readonly string[] {
  return [...shellCommand(context, layout, daemon, script), ...command];
}

/** Starts a restarter for a running daemon that has none, in case it is killed for its memory. */
export async function startMemoryRestarter(
  context: Context,
  layout: ClusterLayout,
  { spec, process }: DaemonRecord,
  cgroup: string,
): Promise<ProcessIdentity> {
  const command = [...shellCommand(context, layout, spec.name, memoryScript), String(process.pid), cgroup];
  const options = { cwd: layout.folder, env: context.environment };
  const { pid } = await spawnDetached(command, options, { path: logPath(layout, spec.name), flags: 'a' });
  const identity = pid === undefined ? undefined : identify(pid);
  if (identity === undefined) throw new Failure(`Cannot start the process that would restart ${spec.name}`);
  return identity;
}

/** It reads the whole line, since `ps` does not tell where an argument ends. macOS may show the shell that `sh` stands for. */
export function isRestarter(command: readonly string[]): boolean {
  const line = command.join(' ');
  return /^\S*sh -c /.test(line) && line.includes(` ${NAME} `);
}

/** @returns undefined if the shell ended without starting the daemon */
export async function readDaemonPid(channel: Duplex): Promise<number | undefined> {
  await once(channel, 'readable');
  const line: Buffer | null = channel.read();
  return line === null ? undefined : Number(String(line));
}
