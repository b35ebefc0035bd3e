import { declareWait } from '@wherry/daemon';

/** How long a Job waits after a change of its pods or its status. */
export const SYNC_BATCH = declareWait({
  id: 'job-batch-period',
  kind: 'period',
  reason: 'the Job collected the changes of its pods',
  ms: 1_000,
  promptMs: 0,
  upstream: { source: 'pkg/controller/job/job_controller.go, SyncJobBatchPeriod', length: '1 s' },
  standing: { kind: 'checked', experiment: 'job-waits' },
});

export const POD_BACK_OFF = declareWait({
  id: 'job-pod-back-off',
  kind: 'delay',
  reason: 'the Job backed off after a failed pod',
  upstream: {
    source: 'pkg/controller/job/backoff_utils.go, getRemainingTime',
    length: '10 s, doubling to 10 min, from the whole second in which the pod ended',
  },
  standing: { kind: 'checked', experiment: 'job-waits' },
});

export const INDEX_BACK_OFF = declareWait({
  id: 'job-index-back-off',
  kind: 'delay',
  reason: 'the Job backed off after a failed pod',
  upstream: {
    source: 'pkg/controller/job/backoff_utils.go, getRemainingTimePerIndex',
    length: '10 s, doubling to 10 min, for each index',
  },
  standing: { kind: 'checked', experiment: 'job-waits' },
});

export const ACTIVE_DEADLINE = declareWait({
  id: 'job-deadline',
  kind: 'delay',
  reason: 'the Job was active until its deadline',
  setting: 'activeDeadlineSeconds',
  upstream: {
    source: 'pkg/controller/job/job_controller.go, pastActiveDeadline',
    length: 'activeDeadlineSeconds, from the whole second of the start',
  },
  standing: { kind: 'checked', experiment: 'workload-deadlines' },
});
