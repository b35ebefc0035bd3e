import { declareWait } from '@wherry/daemon';

/** A granted eviction counts as a disruption for this long if the pod is not deleted. */
export const DELETION_TIMEOUT = declareWait({
  id: 'budget-deletion-timeout',
  kind: 'delay',
  reason: 'the budget waited for the deletion of an evicted pod',
  ms: 120_000,
  upstream: { source: 'pkg/controller/disruption/disruption.go, DeletionTimeout', length: '2 min' },
  standing: { kind: 'checked', experiment: 'disruption-waits' },
});

export const STALE_TARGET = declareWait({
  id: 'stale-disruption-target',
  kind: 'delay',
  reason: 'the pod stayed the target of a disruption that did not happen',
  ms: 120_000,
  upstream: { source: 'pkg/controller/disruption/disruption.go, stalePodDisruptionTimeout', length: '2 min' },
  standing: { kind: 'checked', experiment: 'disruption-waits' },
});

declareWait({
  id: 'budget-after-scaling',
  upstream: {
    source: 'pkg/controller/disruption/disruption.go, updatePod',
    length: "until one of the budget's pods changes",
  },
  standing: { kind: 'unchecked', why: 'Nothing ends this wait within an experiment but another change.' },
});
