import { resolve } from 'node:path';
import { quantityToNumber } from '@wherry/api';
import type { FlagValues } from '@wherry/daemon';
import type { criFlags } from './runtime-flags.ts';

const LOG_CHECK_MS_MIN = 100;

/** @throws for a log size that is no quantity */
export function criOptions(flags: FlagValues<typeof criFlags>) {
  return {
    requestMs: flags['runtime-request-timeout'],
    cgroupDriver: flags['cgroup-driver'],
    podLogsDirectory: resolve(flags['pod-logs-dir']),
    logLimits: {
      bytesMax: quantityToNumber(flags['container-log-max-size']),
      filesMax: flags['container-log-max-files'],
    },
    logCheckMs: Math.max(LOG_CHECK_MS_MIN, flags['container-log-monitor-interval']),
  };
}
