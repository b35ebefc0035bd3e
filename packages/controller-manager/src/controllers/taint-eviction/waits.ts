import { declareWait } from '@wherry/daemon';

export const TOLERATION = declareWait({
  id: 'taint-toleration',
  kind: 'delay',
  reason: 'the pod tolerated the taint',
  setting: 'tolerationSeconds',
  upstream: {
    source: 'pkg/controller/tainteviction/taint_eviction.go, processPodOnNode',
    length: '300 s (tolerationSeconds)',
  },
  standing: { kind: 'checked', experiment: 'taint-eviction' },
});
