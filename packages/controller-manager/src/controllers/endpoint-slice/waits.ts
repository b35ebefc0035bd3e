import { declareWait } from '@wherry/daemon';

export const POD_BATCH = declareWait({
  id: 'endpoint-slice-batch-period',
  kind: 'period',
  reason: "the changes of the Service's pods were collected",
  setting: '--endpointslice-updates-batch-period',
  upstream: {
    source: 'pkg/controller/endpointslice/endpointslice_controller.go, syncPod',
    length: '0 s (--endpointslice-updates-batch-period)',
  },
  standing: { kind: 'checked', experiment: 'workload-periods' },
});

/** A longer batch period takes its place. */
export const RESTORE_DELAY = declareWait({
  id: 'endpoint-slice-restore',
  kind: 'delay',
  reason: 'the controller waited before it restored an EndpointSlice',
  setting: POD_BATCH.setting,
  ms: 1_000,
  promptMs: 0,
  upstream: {
    source: 'pkg/controller/endpointslice/endpointslice_controller.go, endpointSliceChangeMinSyncDelay',
    length: '1 s, or the batch period if that is longer',
  },
  standing: { kind: 'checked', experiment: 'workload-retries' },
});

export const STALE_SLICES = declareWait({
  id: 'endpoint-slice-stale-cache',
  reason: 'the pods of a Service changed before the cache showed its last slices',
  upstream: {
    source: 'pkg/controller/endpointslice/endpointslice_controller.go, StaleSlices',
    length: '1 s, doubling, if a sync begins before the cache shows the previous one',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry syncs as soon as its cache shows its own write. Upstream backs off, so the second of two changes that are milliseconds apart can reach the slice a second later.',
  },
});
