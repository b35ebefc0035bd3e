import { type RequestLimit, requestLimit } from '@wherry/client';
import { isMitigated, type Mitigated } from '@wherry/daemon';
import type { SchedulerConfiguration } from './configuration/configuration.ts';
import { type Flags, REQUEST_LIMIT } from './flags.ts';
import { QUEUE_LIMITS, type QueueLimits, UPSTREAM_FLUSHES } from './queue/queue-times.ts';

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

/**
 * Upstream's scheduler asks for the Lease only when its caches are filled. After an outage, the 15 s that its
 * predecessor's Lease takes to expire therefore come on top of its informers' back-off.
 */
export function syncsBeforeElection(host: Mitigated): boolean {
  return !isMitigated(host, 'restart-in-place');
}

/** Whether the scheduler acts at once where upstream's waits for a flush, a poll, a back-off or a write. */
export function isPrompt(host: Mitigated): boolean {
  return isMitigated(host, 'prompt-controllers');
}

export function queueLimits(flags: Flags, host: Mitigated): QueueLimits {
  const unschedulableMsMax = flags['pod-max-in-unschedulable-pods-duration'] ?? QUEUE_LIMITS.unschedulableMsMax;
  if (!isPrompt(host)) {
    return { ...QUEUE_LIMITS, ...UPSTREAM_FLUSHES, unschedulableMsMax };
  }
  // Without a period between flushes, a time of zero would have the scheduler try such a pod without a pause.
  return { ...QUEUE_LIMITS, unschedulableMsMax: Math.max(unschedulableMsMax, QUEUE_LIMITS.backoffMsMin) };
}
