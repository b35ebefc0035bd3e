// Only a parent learns how a process ended. So each daemon runs below a shell, its restarter, which
// takes next to no memory. When the daemon exits by itself, the shell replaces itself with `wherry daemon exited`.
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { commandLineFile } from '../bundles/programs.ts';

const NAME = 'wherry-restarter';

/**
 * The shell writes the daemon's PID to descriptor 3, and continues when that is closed, after the record is written.
 * It does not restart a daemon that has stopped in order, or was ended by HUP, INT, KILL or TERM. But while a fault
 * limits memory, KILL may be the kernel's. The shell runs in the cluster's folder.
 */
const script = [
  'node=$1 cli=$2 home=$3 cluster=$4 daemon=$5',
  'shift 5',
  '"$@" 3>&- & echo $! >&3',
  'read -r _ <&3',
  'wait $! 2>/dev/null',
  'code=$?',
  'case $code in 0|129|130|143) exit;; 137) grep -qs limit-memory faults/*.json || exit;; esac',
  'WHERRY_HOME=$home exec "$node" "$cli" daemon exited "$daemon" "$code" --name "$cluster" 3>&-',
].join('; ');

/** The command that runs a daemon's command below its restarter. */
export function belowRestarter(
  context: Context,
  layout: ClusterLayout,
  daemon: string,
  command: readonly string[],
): readonly string[] {
  return [
    'sh',
    '-c',
    script,
    NAME,
    context.node,
    commandLineFile(context.root),
    context.home,
    layout.name,
    daemon,
    ...command,
  ];
}

/**
 * The test reads the whole command line, since `ps` does not tell where an argument ends. macOS may show the shell that
 * `sh` stands for.
 */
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
