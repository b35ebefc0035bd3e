// The waits of the eviction manager.
import { declareWait } from '@wherry/daemon';

export const MONITORING = declareWait({
  id: 'eviction-period',
  ms: 10_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, evictionMonitoringPeriod', length: '10 s' },
  standing: { kind: 'unchecked', why: 'The simulation has no eviction under pressure, so no experiment compares it.' },
});

/** How long past its grace period an evicted pod delays the next eviction. */
export const CLEANUP = declareWait({
  id: 'eviction-clean-up',
  ms: 30_000,
  upstream: {
    source: 'pkg/kubelet/eviction/eviction_manager.go, waitForPodsCleanup',
    length: 'a check every second, for up to 30 s',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry evicts the next pod at its next check of the node, up to 10 s after the last one has ended. Upstream does so within a second.',
  },
});

export const PRESSURE_TRANSITION = declareWait({
  id: 'eviction-pressure-transition',
  ms: 300_000,
  upstream: {
    source: 'pkg/kubelet/apis/config/v1beta1/defaults.go, EvictionPressureTransitionPeriod',
    length: '5 min (--eviction-pressure-transition-period)',
  },
  standing: { kind: 'unchecked', why: 'The simulation has no eviction under pressure, so no experiment compares it.' },
});
