import { declareWait } from '@wherry/daemon';

/** Pending claims are then tried again, and their events repeated. */
export const RESYNC = declareWait({
  id: 'claim-binder-resync',
  kind: 'period',
  reason: 'until the next check of the claim',
  setting: '--pvclaimbinder-sync-period',
  upstream: {
    source: 'pkg/controller/volume/persistentvolume/pv_controller_base.go, resync',
    length: '15 s (--pvclaimbinder-sync-period)',
  },
  standing: { kind: 'checked', experiment: 'volume-binding' },
});

export const RELATED_CHANGE = declareWait({
  id: 'claim-binder-related-change',
  promptMs: 0,
  upstream: {
    source: 'pkg/controller/volume/persistentvolume/pv_controller_base.go, NewController',
    length: 'until the next resync, after a change of another claim, volume or class (--pvclaimbinder-sync-period)',
  },
  standing: { kind: 'checked', experiment: 'volume-binding' },
});
