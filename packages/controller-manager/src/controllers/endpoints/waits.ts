import { declareWait } from '@wherry/daemon';

export const POD_BATCH = declareWait({
  id: 'endpoints-batch-period',
  kind: 'period',
  reason: "the changes of the Service's pods were collected",
  setting: '--endpoint-updates-batch-period',
  upstream: {
    source: 'pkg/controller/endpoint/endpoints_controller.go, syncPod',
    length: '0 s (--endpoint-updates-batch-period)',
  },
  standing: { kind: 'checked', experiment: 'workload-periods' },
});
