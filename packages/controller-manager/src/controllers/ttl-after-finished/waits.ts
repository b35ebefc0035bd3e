import { declareWait } from '@wherry/daemon';

export const TIME_TO_LIVE = declareWait({
  id: 'job-time-to-live',
  kind: 'delay',
  reason: 'the finished Job was kept',
  setting: 'ttlSecondsAfterFinished',
  upstream: {
    source: 'pkg/controller/ttlafterfinished/ttlafterfinished_controller.go, processTTL',
    length: 'ttlSecondsAfterFinished, from the whole second of the end',
  },
  standing: { kind: 'checked', experiment: 'workload-deadlines' },
});
