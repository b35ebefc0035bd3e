import { declareWait } from '@wherry/daemon';

export const AVAILABILITY = declareWait({
  id: 'stateful-set-availability',
  kind: 'delay',
  reason: 'a ready pod did not count as available yet',
  setting: 'minReadySeconds',
  upstream: {
    source: 'pkg/controller/statefulset/stateful_set.go, syncStatefulSet',
    length: 'minReadySeconds, from the whole second in which the pod became ready',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry follows Kubernetes 1.35, which checks when a pod becomes available. Kubernetes 1.34 checks only once in each minReadySeconds, so a step of its rollout can take up to twice as long.',
  },
});
