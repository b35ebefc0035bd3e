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

/** The polling interval after a lookup of a scale has failed: custom owner kinds are not watched. */
export const UNKNOWN_SCALE_RETRY = declareWait({
  id: 'budget-after-scaling',
  ms: 30_000,
  upstream: {
    source: 'pkg/controller/disruption/disruption.go, updatePod',
    length: "until one of the budget's pods changes",
  },
  standing: {
    kind: 'differs',
    why: 'Wherry also counts a budget again when a workload is scaled, and every 30 s while the scale of an owner is unknown. That matters only if no pod changes.',
  },
});
