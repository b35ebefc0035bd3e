import { existsSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { identify, type ProcessIdentity, unlessCode, withCopy } from '@wherry/clusters/home';
import { daemonKindAt } from '../bundles/programs.ts';

/** A daemon started by `wherry daemon exec`, with everything needed to restart it. */
export interface HostDaemon {
  readonly kind: string;
  readonly process: ProcessIdentity;
  /** The daemon's systemd unit, if that is one of the units in deploy/systemd. */
  readonly unit: string | undefined;
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly folder: string;
  /** The file that receives its output, if any. */
  readonly log: string | undefined;
}

/** These daemons have no records, so they are found in /proc: this user's, in this network namespace. */
export function hostDaemons(): readonly HostDaemon[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => unlessCode(['ENOENT', 'ESRCH', 'EACCES'], () => readDaemon(Number(pid))) ?? []);
}

function readDaemon(pid: number): HostDaemon | undefined {
  const procPath = (name: string) => `/proc/${pid}/${name}`;
  const readList = (name: string) => readFileSync(procPath(name), 'utf8').split('\0').slice(0, -1);
  const command = readList('cmdline');
  const program = command.slice(1).find((argument) => !argument.startsWith('-')) ?? '';
  const kind = daemonKindAt(program);
  if (kind === undefined || !/\/node[^/]*$/.test(command[0] ?? '')) {
    return undefined;
  }
  const isHere = readlinkSync(procPath('ns/net')) === readlinkSync('/proc/self/ns/net');
  const identity = identify(pid);
  if (identity === undefined || !isHere || statSync(procPath('')).uid !== statSync('/proc/self').uid) {
    return undefined;
  }
  const folder = readlinkSync(procPath('cwd'));
  // Skip daemons of `wherry up` and `wherry join`: restarting one from here would invalidate its record.
  if (['cluster.json', 'joined.json'].flatMap(withCopy).some((file) => existsSync(join(folder, file)))) {
    return undefined;
  }
  return {
    kind,
    process: identity,
    unit: /\/(wherry@[\w-]+\.service)$/m.exec(readFileSync(procPath('cgroup'), 'utf8'))?.[1],
    command,
    environment: Object.fromEntries(readList('environ').map((entry) => entry.split(/=(.*)/s, 2))),
    folder,
    log: statSync(procPath('fd/1')).isFile() ? readlinkSync(procPath('fd/1')) : undefined,
  };
}
