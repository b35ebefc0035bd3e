// Only a parent learns how a process ended. So a daemon that is to be restarted runs below a shell, its restarter, which
// takes next to no memory. When the daemon exits by itself, the shell replaces itself with `wherry daemon exited`.
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { commandLineFile } from '../bundles/programs.ts';
import type { Context } from '../context/context.ts';
import type { ClusterLayout } from '../state/layout.ts';

const NAME = 'wherry-restarter';

/**
 * It tells the daemon's pid on descriptor 3, and goes on when that is closed, which is after the record is written.
 * The codes that end it are those of an orderly stop, and of the signals HUP, INT, KILL and TERM.
 */
const script = [
  'node=$1 cli=$2 home=$3 cluster=$4 daemon=$5',
  'shift 5',
  '"$@" 3>&- & echo $! >&3',
  'read -r _ <&3',
  'wait $! 2>/dev/null',
  'code=$?',
  'case $code in 0|129|130|137|143) exit;; esac',
  'WHERRY_HOME=$home exec "$node" "$cli" daemon exited "$daemon" "$code" --name "$cluster" 3>&-',
].join('; ');

/** The command that runs a daemon's command below its restarter. */
export function belowRestarter(
  context: Context,
  layout: ClusterLayout,
  daemon: string,
  command: readonly string[],
): readonly string[] {
  const cli = [context.node, commandLineFile(context.root)];
  return ['sh', '-c', script, NAME, ...cli, context.home, layout.name, daemon, ...command];
}

export const isRestarter = (command: readonly string[]): boolean => command[0] === 'sh' && command.includes(NAME);

/** @returns undefined if the shell ended without starting the daemon */
export async function readDaemonPid(channel: Duplex): Promise<number | undefined> {
  await once(channel, 'readable');
  const line: Buffer | null = channel.read();
  return line === null ? undefined : Number(String(line));
}
