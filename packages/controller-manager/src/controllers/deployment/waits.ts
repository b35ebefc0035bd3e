import { declareWait } from '@wherry/daemon';

export const PROGRESS_DEADLINE = declareWait({
  id: 'progress-deadline',
  kind: 'delay',
  reason: 'the rollout made no progress',
  setting: 'progressDeadlineSeconds',
  upstream: {
    source: 'pkg/controller/deployment/progress.go, requeueStuckDeployment',
    length: 'progressDeadlineSeconds, 10 min, and a second',
  },
  standing: { kind: 'checked', experiment: 'workload-deadlines' },
});
