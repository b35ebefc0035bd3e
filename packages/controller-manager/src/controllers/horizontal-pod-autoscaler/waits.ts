import { declareWait } from '@wherry/daemon';

export const NEXT_SYNC = declareWait({
  id: 'autoscaler-sync-period',
  kind: 'period',
  reason: "until the autoscaler's next check",
  setting: '--horizontal-pod-autoscaler-sync-period',
  upstream: {
    source: 'pkg/controller/podautoscaler/horizontal.go, processNextWorkItem',
    length: '15 s (--horizontal-pod-autoscaler-sync-period)',
  },
  standing: { kind: 'checked', experiment: 'workload-periods' },
});

export const STABILIZATION = declareWait({
  id: 'autoscaler-stabilization',
  kind: 'delay',
  reason: 'an earlier recommendation of the autoscaler was within its stabilization window',
  upstream: {
    source: 'pkg/controller/podautoscaler/horizontal.go, stabilizeRecommendation',
    length:
      '5 min before a scale-down (--horizontal-pod-autoscaler-downscale-stabilization, stabilizationWindowSeconds)',
  },
  standing: { kind: 'checked', experiment: 'workload-periods' },
});

export const POLICY_PERIOD = declareWait({
  id: 'autoscaler-policies',
  kind: 'delay',
  reason: "the autoscaler's policy allowed no further change in its period",
  setting: 'periodSeconds',
  upstream: {
    source: 'pkg/controller/podautoscaler/horizontal.go, getReplicasChangePerPeriod',
    length: '15 s (periodSeconds)',
  },
  standing: { kind: 'checked', experiment: 'workload-periods' },
});

export const CPU_INITIALIZATION = declareWait({
  id: 'autoscaler-cpu-initialization',
  kind: 'delay',
  reason: 'the autoscaler did not count the CPU of a pod that was starting',
  setting: '--horizontal-pod-autoscaler-cpu-initialization-period',
  upstream: {
    source: 'pkg/controller/podautoscaler/replica_calculator.go, groupPods',
    length:
      'until a pod has been ready for a whole sample, within its first 5 min (--horizontal-pod-autoscaler-cpu-initialization-period); later, a pod that became unready within 30 s of its start counts only when it is ready (--horizontal-pod-autoscaler-initial-readiness-delay)',
  },
  standing: {
    kind: 'unchecked',
    why: "Its length depends on the phases of the metrics-server's scrapes and of the autoscaler's syncs.",
  },
});
