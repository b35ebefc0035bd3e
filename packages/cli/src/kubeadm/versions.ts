// Whose program each process of a machine is, and its version. An upgrade changes both, so the processes are asked.
import type { Host } from './installation.ts';
import { isUpstreamProgram, type MachineStatus, type ProgramStatus } from './observe.ts';
import type { Roster } from './roster.ts';

export interface VersionedProgram extends ProgramStatus {
  /** Absent, like the version, unless its process could be asked. */
  readonly implementation?: 'wherry' | 'official';
  /** The version of Kubernetes, etcd, the store or containerd, such as `1.37.3`. */
  readonly version?: string;
}

const SCRIPT_MS_MAX = 12_000;

/** Node.js starts slowly, and all of Wherry's programs on a machine have one version, so only one is asked. */
const SCRIPT = `
for pid in "$@"; do
  case $(readlink /proc/$pid/exe) in
    '') ;;
    */node) echo "$pid wherry \${ours:=$(/usr/local/lib/wherry-programs/wherry-kubelet --version 2>/dev/null | head -n 1)}" ;;
    *) echo "$pid official $(/proc/$pid/exe --version | head -n 1)" ;;
  esac
done`;

export async function withVersions({ shells }: Host, status: MachineStatus): Promise<readonly VersionedProgram[]> {
  const pids = status.programs.filter(({ pid }) => pid > 0).map(({ pid }) => String(pid));
  if (pids.length === 0) {
    return status.programs;
  }
  // The machine may have stopped since it was observed. Its programs then have no version.
  const output = await shells.text(SCRIPT, pids, SCRIPT_MS_MAX).catch(() => '');
  return readVersions(status, output);
}

export function readVersions({ programs, etcdMetrics }: MachineStatus, output: string): readonly VersionedProgram[] {
  const lines = output.split('\n');
  return programs.map((program) => {
    const line = lines.find((each) => each.startsWith(`${program.pid} `));
    if (line === undefined) {
      return program;
    }
    const isWherry = line.startsWith(`${program.pid} wherry`);
    // The store has no version of Kubernetes, and reports that of Wherry's release.
    const text = isWherry && program.program === 'etcd' ? /^etcd_server_version.*/m.exec(etcdMetrics)?.[0] : line;
    const version = versionIn(text ?? '');
    return { ...program, implementation: isWherry ? 'wherry' : 'official', ...(version !== undefined && { version }) };
  });
}

const versionIn = (text: string): string | undefined => /\d+\.\d+\.\d+/.exec(text)?.[0];

const OFFICIAL_VERSION = `case $(readlink /proc/$1/exe) in '' | */node) ;; *) /proc/$1/exe --version | head -n 1 ;; esac`;

/**
 * The versions of those of upstream's programs that run, by their names. One process of each program is asked.
 * @returns undefined if all are Wherry's
 */
export async function officialVersions(roster: Roster): Promise<Readonly<Record<string, string>> | undefined> {
  const found = new Map<string, string | undefined>();
  for (const { name, programs, problem } of await roster.machines()) {
    for (const { program, pid } of problem === undefined ? programs : []) {
      if (pid > 0 && isUpstreamProgram(program) && !found.has(program)) {
        found.set(program, versionIn(await roster.host(name).shells.text(OFFICIAL_VERSION, [String(pid)])));
      }
    }
  }
  const official = [...found].flatMap(([program, version]) => (version === undefined ? [] : [[program, version]]));
  return official.length === 0 ? undefined : Object.fromEntries(official);
}
