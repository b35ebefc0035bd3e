import { declareWait } from '@wherry/daemon';

export const AVAILABILITY = declareWait({
  id: 'daemon-set-availability',
  kind: 'delay',
  reason: 'a ready pod did not count as available yet',
  setting: 'minReadySeconds',
  upstream: {
    source: 'pkg/controller/daemon/daemon_controller.go, updateDaemonSetStatus and updatePod',
    length: 'the whole of minReadySeconds from a sync; a second more for the new pod of a surge',
  },
  standing: { kind: 'checked', experiment: 'workload-deadlines' },
});

export const FAILED_POD_BACK_OFF = declareWait({
  id: 'daemon-set-back-off',
  kind: 'delay',
  reason: 'the DaemonSet backed off after a failed pod',
  upstream: {
    source: 'pkg/controller/daemon/daemon_controller.go, failedPodsBackoff',
    length: '1 s, doubling to 15 min, for each node',
  },
  standing: { kind: 'checked', experiment: 'workload-retries' },
});
