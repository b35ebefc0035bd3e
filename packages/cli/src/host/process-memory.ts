import { readFileSync } from 'node:fs';
import { unlessCode } from '@wherry/clusters/home';

/**
 * The memory that counts against a process's limit: its resident pages that belong to no file.
 * @returns undefined if the process is gone, or the system has no /proc
 */
export function memoryBytesOf(pid: number): number | undefined {
  const status = unlessCode(['ENOENT', 'ESRCH'], () => readFileSync(`/proc/${pid}/status`, 'utf8'));
  const [, kibibytes] = /^RssAnon:\s+(\d+) kB/m.exec(status ?? '') ?? [];
  return kibibytes === undefined ? undefined : Number(kibibytes) * 1024;
}
