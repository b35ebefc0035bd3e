import { declareWait } from '@wherry/daemon';

export const NEXT_CHECK = declareWait({
  id: 'pod-gc-period',
  kind: 'period',
  reason: 'until the next check of the pod garbage collector',
  ms: 20_000,
  upstream: { source: 'pkg/controller/podgc/gc_controller.go, gcCheckPeriod', length: '20 s' },
  standing: { kind: 'checked', experiment: 'pod-gc' },
});

/** A node must be missing for this long before its pods are deleted: it may only be re-registering. */
export const QUARANTINE = declareWait({
  id: 'pod-gc-quarantine',
  kind: 'delay',
  reason: "the pod's node might have registered again",
  ms: 40_000,
  upstream: { source: 'pkg/controller/podgc/gc_controller.go, quarantineTime', length: '40 s' },
  standing: { kind: 'checked', experiment: 'pod-gc' },
});
