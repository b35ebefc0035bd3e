// Upstream: pkg/controller/job/metrics/metrics.go.

import type { Job, JobStatus } from '@wherry/api';
import type { ControllerContext } from '../runtime/context.ts';
import { finishedCondition } from '../status/job.ts';
import { type SyncMetric, syncMetric } from './sync-metric.ts';

export interface JobMetrics {
  readonly startSync: SyncMetric<'action' | 'completion_mode' | 'result'>;
  /** @param job with the status that the sync has planned */
  podsCreated(job: Job, status: 'succeeded' | 'failed', count: number): void;
  /** @param job an unfinished Job, before the write */
  statusWritten(job: Job, status: JobStatus): void;
  indexesFinished(job: Job, status: 'succeeded' | 'failed', count: number): void;
  /** @param action that of the rule of the pod failure policy that a failed pod has matched */
  failureHandled(action: string): void;
  /** A pod that has ended got or lost the tracking finalizer. The difference is the number that cannot be deleted. */
  trackingChanged(event: 'add' | 'delete'): void;
}

export const completionModeOf = (job: Job): string => job.spec?.completionMode ?? 'NonIndexed';

export function jobMetrics(context: ControllerContext): JobMetrics {
  const { metrics } = context;
  const byResult = ['completion_mode', 'result'];
  const jobs = metrics.counter('job_controller_jobs_finished_total', 'Jobs that have ended', [...byResult, 'reason']);
  const pods = metrics.counter('job_controller_job_pods_finished_total', "Ended pods in Jobs' status", byResult);
  const creations = metrics.counter('job_controller_job_pods_creation_total', 'Creations of pods', [
    'reason',
    'status',
  ]);
  const indexes = metrics.counter('job_controller_job_finished_indexes_total', 'Indexes that have ended', [
    'status',
    'backoffLimit',
  ]);
  const handled = metrics.counter(
    'job_controller_pod_failures_handled_by_failure_policy_total',
    'Failed pods that matched a rule',
    ['action'],
  );
  const tracking = metrics.counter(
    'job_controller_terminated_pods_tracking_finalizer_total',
    'Ended pods with the tracking finalizer',
    ['event'],
  );
  return {
    indexesFinished(job, status, count) {
      const backoffLimit = job.spec?.backoffLimitPerIndex === undefined ? 'global' : 'perIndex';
      if (count > 0) {
        indexes.inc({ status, backoffLimit }, count);
      }
    },
    failureHandled: (action) => handled.inc({ action }),
    trackingChanged: (event) => tracking.inc({ event }),
    startSync: syncMetric(context, {
      counter: 'job_controller_job_syncs_total',
      histogram: 'job_controller_job_sync_duration_seconds',
      what: 'syncs of Jobs',
      labels: ['action', 'completion_mode', 'result'],
      firstBucketSeconds: 0.004,
    }),
    podsCreated(job, status, count) {
      if (count > 0) {
        creations.inc({ reason: creationReason(job), status }, count);
      }
    },
    statusWritten(job, status) {
      const mode = { completion_mode: completionModeOf(job) };
      for (const result of ['succeeded', 'failed'] as const) {
        // An Indexed Job that is scaled down loses succeeded pods.
        pods.inc({ ...mode, result }, Math.max(0, (status[result] ?? 0) - (job.status?.[result] ?? 0)));
      }
      const finished = finishedCondition({ status });
      if (finished === undefined) {
        return;
      }
      jobs.inc({
        ...mode,
        result: finished.type === 'Complete' ? 'succeeded' : 'failed',
        reason: finished.reason ?? '',
      });
    },
  };
}

function creationReason({ spec, status }: Job): string {
  const failed = (status?.failed ?? 0) + (status?.uncountedTerminatedPods?.failed?.length ?? 0);
  if (failed > 0 && spec?.podReplacementPolicy === 'Failed') {
    return 'recreate_failed';
  }
  return failed > 0 || (status?.terminating ?? 0) > 0 ? 'recreate_terminating_or_failed' : 'new';
}
