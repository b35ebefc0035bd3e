// Another process's state: from /proc on Linux, and from `ps` elsewhere.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

export interface ProcessInfo {
  /** The start time has an OS-specific unit, like `cpuTime`; both are only compared for equality. */
  readonly startTime: string;
  /** The letter that `ps` shows. */
  readonly state: string;
  readonly cpuTime: string;
}

/** Positions in the result of `readProcStat`; see proc_pid_stat(5). */
const STAT_FIELD = { state: 0, userTime: 11, systemTime: 12, threads: 17, startTime: 19 } as const;

/** A fixed locale and time zone for `ps`, so that start times stay comparable. */
export const psEnvironment = { PATH: '/bin:/usr/bin', LC_ALL: 'C', TZ: 'UTC0' };

/** @returns undefined if it has exited, also as a zombie: a container's PID 1 may reap those late or never */
export function readProcess(pid: number, platform = process.platform): ProcessInfo | undefined {
  return platform === 'linux' ? readProc(pid) : readPs(pid);
}

/** The fields of `stat` in a process's or thread's folder of /proc, from the state on. */
export function readProcStat(folder: string): readonly string[] | undefined {
  try {
    const text = readFileSync(`${folder}/stat`, 'utf8');
    // The second field is the command name in parentheses and may contain anything, so parse after the last `)`.
    return text.slice(text.lastIndexOf(')') + 2).split(' ');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ESRCH') {
      return undefined;
    }
    throw error;
  }
}

function readProc(pid: number): ProcessInfo | undefined {
  const fields = readProcStat(`/proc/${pid}`);
  if (fields === undefined) {
    return undefined;
  }
  const state = fields[STAT_FIELD.state] ?? '';
  const startTime = fields[STAT_FIELD.startTime] ?? '';
  const threads = Number(fields[STAT_FIELD.threads]);
  const cpuTime = `${fields[STAT_FIELD.userTime]}+${fields[STAT_FIELD.systemTime]}`;
  // The state is the main thread's. The process keeps its sockets and locks until the other threads have exited too.
  const hasExited = (state === 'Z' || state === 'X') && threads <= 1;
  return hasExited ? undefined : { startTime, state, cpuTime };
}

function readPs(pid: number): ProcessInfo | undefined {
  try {
    const text = execFileSync('ps', ['-o', 'stat=', '-o', 'time=', '-o', 'lstart=', '-p', String(pid)], {
      encoding: 'utf8',
      env: psEnvironment,
    }).trim();
    const [, state = 'Z', cpuTime = '', startTime = ''] = /^(\S)\S*\s+(\S+)\s+(.*)$/.exec(text) ?? [];
    return state === 'Z' ? undefined : { startTime, state, cpuTime };
  } catch (error) {
    if (error instanceof Error && 'status' in error && error.status === 1) {
      return undefined;
    }
    throw error;
  }
}
