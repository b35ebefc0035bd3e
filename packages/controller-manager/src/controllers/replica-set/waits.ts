import { declareWait } from '@wherry/daemon';

export const AVAILABILITY = declareWait({
  id: 'replica-availability',
  kind: 'delay',
  reason: 'a ready pod did not count as available yet',
  setting: 'minReadySeconds',
  upstream: {
    source: 'pkg/controller/replicaset/replica_set.go, syncReplicaSet',
    length: 'minReadySeconds, from the whole second in which the pod became ready',
  },
  standing: { kind: 'checked', experiment: 'workload-deadlines' },
});
