import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { psEnvironment } from '@wherry/daemon';
import { unlessCode } from './unless-code.ts';

export interface ListedProcess {
  readonly pid: number;
  readonly command: readonly string[];
}

const PS_BYTES_MAX = 64 << 20;

/**
 * Lists this machine's processes. Without /proc, `ps` returns each command line as one string, which is split before
 * each ` --`: paths with spaces stay intact, and positional arguments stay attached to the preceding one.
 */
export function listProcesses(platform = process.platform): readonly ListedProcess[] {
  if (platform === 'linux') {
    const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
    return pids.map((pid) => ({ pid: Number(pid), command: commandLine(pid) }));
  }
  const options = { encoding: 'utf8', env: psEnvironment, maxBuffer: PS_BYTES_MAX } as const;
  const text = execFileSync('ps', ['-A', '-ww', '-o', 'pid=', '-o', 'command='], options);
  return [...text.matchAll(/^ *(\d+) +(.*)$/gm)].map(([, pid, line = '']) => ({
    pid: Number(pid),
    command: line.split(/ (?=--)/),
  }));
}

function commandLine(pid: string): readonly string[] {
  // With the mount option hidepid, other users' processes cannot be read.
  const text = unlessCode(['ENOENT', 'ESRCH', 'EACCES', 'EPERM'], () => readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
  return text?.split('\0') ?? [];
}
