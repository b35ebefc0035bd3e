import { existsSync, readFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import type { Cpus } from '@wherry/lab';

const LOADAVG = '/proc/loadavg';

/** Linux counts the runnable threads of this instant. Elsewhere there is only the average of the last minute. */
export function hostCpus(): Cpus {
  const hasCount = existsSync(LOADAVG);
  return {
    // In a container, availableParallelism() gives the quota, while the load is that of the whole machine.
    cores: Math.max(1, cpus().length),
    runnable() {
      const count = hasCount ? / (\d+)\//.exec(readFileSync(LOADAVG, 'utf8'))?.[1] : undefined;
      // The count includes the thread that reads it.
      return count === undefined ? (loadavg()[0] ?? 0) : Math.max(0, Number(count) - 1);
    },
  };
}
