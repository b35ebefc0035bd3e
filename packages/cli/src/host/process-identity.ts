import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { psEnvironment } from './process-list.ts';
import { unlessCode } from './unless-code.ts';

/** Identifies a process uniquely: PIDs are reused, and after a reboot even the start time can repeat. */
export interface ProcessIdentity {
  readonly pid: number;
  /** In an OS-specific unit; only compared for equality. */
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
  if (found === undefined || found.startTime !== identity.startTime || bootId() !== identity.bootId) return 'gone';
  return found.paused ? 'paused' : 'running';
}

/**
 * Signals this process, and never another that reuses its PID.
 * @returns false if the process has exited
 */
export function signalProcess(identity: ProcessIdentity, signal: NodeJS.Signals): boolean {
  if (stateOf(identity) === 'gone') return false;
  return unlessCode(['ESRCH'], () => process.kill(identity.pid, signal)) ?? false;
}

interface ProcessInfo {
  readonly startTime: string;
  readonly paused: boolean;
}

function readProcess(pid: number): ProcessInfo | undefined {
  return process.platform === 'linux' ? readProc(pid) : readPs(pid);
}

function readProc(pid: number): ProcessInfo | undefined {
  const text = unlessCode(['ENOENT', 'ESRCH'], () => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  if (text === undefined) return undefined;
  // The second field is the command name in parentheses and may contain anything, so parse after the last `)`.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  const state = fields[0] ?? '';
  const startTime = fields[19] ?? '';
  const threads = Number(fields[17]);
  // The state is the main thread's. The process keeps its sockets and locks until the other threads have exited too.
  const hasExited = (state === 'Z' || state === 'X') && threads <= 1;
  return hasExited ? undefined : { startTime, paused: state === 'T' || state === 't' };
}

function readPs(pid: number): ProcessInfo | undefined {
  try {
    const text = execFileSync('ps', ['-o', 'stat=', '-o', 'lstart=', '-p', String(pid)], {
      encoding: 'utf8',
      env: psEnvironment,
    }).trim();
    if (text === '' || text.startsWith('Z')) return undefined;
    return { startTime: text.replace(/^\S+\s+/, ''), paused: text.startsWith('T') };
  } catch (error) {
    if (error instanceof Error && 'status' in error && error.status === 1) return undefined;
    throw error;
  }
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
