import { declareWait } from '@wherry/daemon';

export const RESTORE_DELAY = declareWait({
  id: 'mirrored-slice-restore',
  kind: 'delay',
  reason: 'the controller waited before it restored a mirrored EndpointSlice',
  setting: '--mirroring-endpointslice-updates-batch-period',
  upstream: {
    source:
      'pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go, queueEndpointsForEndpointSlice',
    length: '0 s (--mirroring-endpointslice-updates-batch-period)',
  },
  standing: { kind: 'checked', experiment: 'workload-periods' },
});
