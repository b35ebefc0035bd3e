import { type RequestLimit, requestLimit } from '@wherry/client';
import { isMitigated, type Mitigated, promptLengths, upstreamLengths, type WaitLengths } from '@wherry/daemon';
import type { SchedulerConfiguration } from './configuration/configuration.ts';
import { type Flags, REQUEST_LIMIT } from './flags.ts';
import { BACKOFF_FLUSH, QUEUE_LIMITS, type QueueLimits, UNSCHEDULABLE_FLUSH } from './queue/queue-times.ts';

/**
 * The limit of each of the scheduler's clients. As upstream, a configuration file takes the place of both flags, and 0
 * in it stands for the default.
 */
export function schedulerLimit(
  flags: Flags,
  configuration: SchedulerConfiguration | undefined,
  host: Mitigated,
): RequestLimit | undefined {
  const connection = configuration?.clientConnection;
  const given =
    configuration === undefined
      ? { qps: flags['kube-api-qps'], burst: flags['kube-api-burst'] }
      : { qps: connection?.qps || undefined, burst: connection?.burst || undefined };
  return requestLimit(given, REQUEST_LIMIT, isMitigated(host, 'no-request-limit'));
}

export function waitLengths(host: Mitigated): WaitLengths {
  return isMitigated(host, 'prompt-controllers') ? promptLengths : upstreamLengths;
}

export function queueLimits(flags: Flags, lengthOf: WaitLengths): QueueLimits {
  return {
    ...QUEUE_LIMITS,
    unschedulableMsMax: flags['pod-max-in-unschedulable-pods-duration'] ?? QUEUE_LIMITS.unschedulableMsMax,
    backoffFlushMs: lengthOf(BACKOFF_FLUSH),
    unschedulableFlushMs: lengthOf(UNSCHEDULABLE_FLUSH),
  };
}
