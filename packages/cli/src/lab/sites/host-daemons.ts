import { existsSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasCode } from '@wherry/kubectl/failure';
import { daemonKindAt } from '../../bundles/programs.ts';
import { identify, type ProcessIdentity } from '../../daemons/process-identity.ts';

/** A daemon of `wherry daemon exec`, with all that it takes to start it again. */
export interface HostDaemon {
  readonly kind: string;
  readonly process: ProcessIdentity;
  /** Of systemd, when it is that of deploy/systemd. */
  readonly unit: string | undefined;
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly folder: string;
  /** Where its output goes, when that is a file. */
  readonly log: string | undefined;
}

/** Nobody keeps records of them, so they are found by their command lines: this user's, in this network. */
export function hostDaemons(): readonly HostDaemon[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        return daemonOf(Number(pid)) ?? [];
      } catch (error) {
        if (['ENOENT', 'ESRCH', 'EACCES'].some((code) => hasCode(error, code))) return [];
        throw error;
      }
    });
}

function daemonOf(pid: number): HostDaemon | undefined {
  const at = (name: string) => `/proc/${pid}/${name}`;
  const words = (name: string) => readFileSync(at(name), 'utf8').split('\0').slice(0, -1);
  const command = words('cmdline');
  const program = command.slice(1).find((word) => !word.startsWith('-')) ?? '';
  const kind = daemonKindAt(program);
  if (kind === undefined || !/\/node[^/]*$/.test(command[0] ?? '')) return undefined;
  const isHere = readlinkSync(at('ns/net')) === readlinkSync('/proc/self/ns/net');
  const identity = identify(pid);
  if (identity === undefined || !isHere || statSync(at('')).uid !== statSync('/proc/self').uid) return undefined;
  const folder = readlinkSync(at('cwd'));
  // Those of `wherry up` and `wherry join` run in the folder of their records, which a start from here would make wrong.
  if (['cluster.json', 'joined.json'].some((file) => existsSync(join(folder, file)))) return undefined;
  return {
    kind,
    process: identity,
    unit: /\/(wherry@[\w-]+\.service)$/m.exec(readFileSync(at('cgroup'), 'utf8'))?.[1],
    command,
    environment: Object.fromEntries(words('environ').map((entry) => entry.split(/=(.*)/s, 2))),
    folder,
    log: statSync(at('fd/1')).isFile() ? readlinkSync(at('fd/1')) : undefined,
  };
}
