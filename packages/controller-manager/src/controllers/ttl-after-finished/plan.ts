import type { Job } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import { finishedCondition } from '../../status/job.ts';

/** Milliseconds until a finished Job is deleted, 0 if it is due; undefined if it has no TTL or has not finished. */
export function timeToLiveMs(job: Job, nowMs: number): number | undefined {
  const seconds = job.spec?.ttlSecondsAfterFinished;
  if (seconds === undefined || job.metadata?.deletionTimestamp !== undefined) {
    return undefined;
  }
  const finishedMs = parseApiTime(finishedCondition(job)?.lastTransitionTime);
  return finishedMs === undefined ? undefined : Math.max(0, finishedMs + seconds * 1000 - nowMs);
}
