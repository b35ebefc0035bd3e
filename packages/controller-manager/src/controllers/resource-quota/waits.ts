import { declareWait } from '@wherry/daemon';

export const RESYNC = declareWait({
  id: 'quota-resync',
  kind: 'period',
  reason: 'until the next count of all quotas',
  setting: '--resource-quota-sync-period',
  upstream: {
    source: 'pkg/controller/resourcequota/resource_quota_controller.go, enqueueAll',
    length: '5 min (--resource-quota-sync-period)',
  },
  standing: { kind: 'checked', experiment: 'quota-resync' },
});

export const CONFLICT_RETRY = declareWait({
  id: 'quota-conflict-retry',
  ms: 500,
  upstream: { source: 'pkg/controller/resourcequota/resource_quota_controller.go, worker', length: '5 ms, doubling' },
  standing: {
    kind: 'differs',
    why: 'After a conflict with admission, Wherry counts again 0.5 s later, when the admitted objects exist.',
  },
});
