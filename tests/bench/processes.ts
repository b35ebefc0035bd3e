import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '../harness/cluster.ts';

/** Processes of a cluster by the names of its daemons. */
export function daemonPids(cluster: Cluster, kinds: readonly string[]): readonly number[] {
  const folder = cluster.path('run');
  return readdirSync(folder)
    .filter((file) => kinds.some((kind) => file === `${kind}.json` || file.startsWith(`${kind}-`)))
    .map((file) => {
      const record: { readonly process: { readonly pid: number } } = JSON.parse(
        readFileSync(join(folder, file), 'utf8'),
      );
      return record.process.pid;
    });
}

export interface Memory {
  /** RSS, as `ps` shows it: the shared pages of Node.js count in each process. */
  readonly rssMb: number;
  /** PSS: shared pages are divided among the processes, so the sum is their real total. */
  readonly pssMb: number;
}

export function memoryOf(pids: readonly number[]): Memory {
  let rssKb = 0;
  let pssKb = 0;
  for (const pid of pids) {
    const text = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8');
    rssKb += Number(/^Rss:\s+(\d+)/m.exec(text)?.[1]);
    pssKb += Number(/^Pss:\s+(\d+)/m.exec(text)?.[1]);
  }
  return { rssMb: rssKb / 1024, pssMb: pssKb / 1024 };
}

/** CPU time of all threads in seconds, to the nanosecond: an idle daemon uses less than a tick a second. */
export function cpuSeconds(pids: readonly number[]): number {
  let nanoseconds = 0;
  for (const pid of pids) {
    for (const thread of readdirSync(`/proc/${pid}/task`)) {
      nanoseconds += Number(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0]);
    }
  }
  return nanoseconds / 1e9;
}

export interface Usage {
  readonly cpuSeconds: number;
  readonly rssMb: number;
}

/** The unit of CPU times in `/proc/<pid>/stat` (USER_HZ). */
const TICKS_PER_SECOND = 100;

/**
 * Cheap enough to sample often: unlike `memoryOf` it walks no page tables.
 * @returns undefined once it has ended
 */
export function usageOf(pid: number): Usage | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    const rssKb = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    if (rssKb === undefined) {
      return undefined;
    }
    return { cpuSeconds: (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND, rssMb: Number(rssKb) / 1024 };
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) {
      return undefined;
    }
    throw error;
  }
}
