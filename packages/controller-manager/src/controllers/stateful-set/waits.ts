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
    kind: 'unchecked',
    why: 'No recorded experiment has a StatefulSet with minReadySeconds.',
  },
});
