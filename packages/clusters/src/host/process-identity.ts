import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { type ProcessInfo, psEnvironment, readProcess, readProcStat } from '@wherry/daemon';
import { listProcesses } from './process-list.ts';
import { unlessCode } from './unless-code.ts';

/** Identifies a process uniquely: PIDs are reused, and after a reboot even the start time can repeat. */
export interface ProcessIdentity {
  readonly pid: number;
  /** The unit depends on the operating system, so the value is only compared for equality. */
  readonly startTime: string;
  /** Changes on every boot. */
  readonly bootId: string;
}

export type ProcessState = 'running' | 'paused' | 'gone';

/** @returns undefined if there is no such process */
export function identify(pid: number): ProcessIdentity | undefined {
  const found = readProcess(pid);
  return found === undefined ? undefined : { pid, startTime: found.startTime, bootId: bootId() };
}

export function stateOf(identity: ProcessIdentity): ProcessState {
  const found = readProcess(identity.pid);
  if (found === undefined || found.startTime !== identity.startTime || bootId() !== identity.bootId) {
    return 'gone';
  }
  return isPaused(found) ? 'paused' : 'running';
}

/**
 * Signals this process, and never another that reuses its PID.
 * @returns false if the process has exited
 */
export function signalProcess(identity: ProcessIdentity, signal: NodeJS.Signals): boolean {
  if (stateOf(identity) === 'gone') {
    return false;
  }
  return unlessCode(['ESRCH'], () => process.kill(identity.pid, signal)) ?? false;
}

/** Kills a process, if it still runs, and what it has started. */
export function killWithDescendants(identity: ProcessIdentity): void {
  if (stateOf(identity) === 'gone') {
    return;
  }
  const parents = listParents();
  const family = new Set([identity.pid]);
  // The loop also visits the members that it adds.
  for (const member of family) {
    for (const [pid, parent] of parents) {
      if (parent === member) {
        family.add(pid);
      }
    }
  }
  // What `sudo` has started is out of reach.
  for (const pid of family) {
    unlessCode(['ESRCH', 'EPERM'], () => process.kill(pid, 'SIGKILL'));
  }
}

function listParents(): readonly (readonly [pid: number, parent: number])[] {
  if (process.platform !== 'linux') {
    const text = execFileSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8', env: psEnvironment });
    return [...text.matchAll(/(\d+) +(\d+)/g)].map(([, pid, parent]) => [Number(pid), Number(parent)]);
  }
  const parentOf = (pid: number) => Number(unlessCode(['EACCES', 'EPERM'], () => readProcStat(`/proc/${pid}`))?.[1]);
  return listProcesses().map(({ pid }) => [pid, parentOf(pid)]);
}

export interface ProcessActivity {
  /** `busy`: one of its threads runs, or waits for a core or for the disk. */
  readonly state: 'busy' | 'sleeping' | 'paused';
  /** The unit depends on the operating system, so the value is only compared for equality. */
  readonly cpuTime: string;
}

/** @returns undefined if the process has exited */
export function activityOf(identity: ProcessIdentity, platform = process.platform): ProcessActivity | undefined {
  const { pid } = identity;
  const found = readProcess(pid, platform);
  if (found === undefined || stateOf(identity) === 'gone') {
    return undefined;
  }
  const { cpuTime } = found;
  if (isPaused(found)) {
    return { state: 'paused', cpuTime };
  }
  const states = platform === 'linux' ? threadStates(pid) : found.state;
  // Uninterruptible sleep is D on Linux and U on macOS.
  return { state: /[RDU]/.test(states) ? 'busy' : 'sleeping', cpuTime };
}

const isPaused = ({ state }: ProcessInfo): boolean => state === 'T' || state === 't';

function threadStates(pid: number): string {
  const threads = unlessCode(['ENOENT', 'ESRCH'], () => readdirSync(`/proc/${pid}/task`)) ?? [];
  return threads.map((thread) => readProcStat(`/proc/${pid}/task/${thread}`)?.[0]).join('');
}

let knownBootId: string | undefined;

/** On macOS `kern.boottime` is unsuitable: it changes when the clock is set, and daemons would then count as gone. */
function bootId(): string {
  knownBootId ??=
    process.platform === 'linux'
      ? readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
      : execFileSync('/usr/sbin/sysctl', ['-n', 'kern.bootsessionuuid'], { encoding: 'utf8' }).trim();
  return knownBootId;
}
