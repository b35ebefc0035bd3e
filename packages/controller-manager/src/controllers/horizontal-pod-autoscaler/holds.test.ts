import type { HorizontalPodAutoscaler, Pod } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { testOptions } from '../../testing/world.ts';
import { endedHold } from './holds.ts';
import type { PlanInput } from './plan.ts';

const NOW_MS = 1_000_000;
const ago = (seconds: number) => NOW_MS - seconds * 1000;
const behavior = {
  scaleUp: { stabilizationWindowSeconds: 30, policies: [{ type: 'Pods', value: 1, periodSeconds: 60 }] },
};
const metrics = [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization' } } }];

/** The target has four replicas, and the previous sync was 15 s ago. */
function inputOf(earlier: readonly [number, number], more: { limit?: string; pod?: Pod } = {}): PlanInput {
  const [replicas, secondsAgo] = earlier;
  const recommendations = [
    { replicas, atMs: ago(secondsAgo) },
    { replicas: replicas > 4 ? 1 : 8, atMs: ago(15) },
  ];
  const autoscaler: HorizontalPodAutoscaler = {
    spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 9, behavior, metrics },
    status: { desiredReplicas: 4, conditions: [{ type: 'ScalingLimited', status: 'True', reason: more.limit ?? '' }] },
  };
  return {
    autoscaler: asStored(autoscaler),
    scale: { spec: { replicas: 4 } },
    readings: [{ kind: 'pods', metrics: new Map([['new', { value: 1, atMs: NOW_MS, windowMs: 15_000 }]]) }],
    pods: more.pod === undefined ? [] : [asStored(more.pod)],
    history: { recommendations, ups: [{ change: 1, atMs: ago(62) }], downs: [] },
    settings: testOptions.autoscaling,
    nowMs: NOW_MS,
    now: rfc3339(NOW_MS),
  };
}

const pod = {
  metadata: { name: 'new' },
  status: {
    startTime: rfc3339(ago(100)),
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: rfc3339(ago(20)) }],
  },
};

it.each([
  ['--horizontal-pod-autoscaler-downscale-stabilization', inputOf([5, 305]), 1, 300_000, -5_000],
  ['stabilizationWindowSeconds', inputOf([4, 40]), 8, 30_000, -10_000],
  ['periodSeconds', inputOf([4, 40], { limit: 'ScaleUpLimit' }), 5, 60_000, -2_000],
  ['--horizontal-pod-autoscaler-cpu-initialization-period', inputOf([4, 90], { pod }), 8, 95_000, -5_000],
])('names %s', (setting, input, replicas, ms, leftMs) => {
  expect(endedHold(input, replicas)).toMatchObject({ setting, ms, leftMs });
});

it('names no wait that had ended before the previous sync', () => {
  expect(endedHold(inputOf([4, 90]), 8)).toBeUndefined();
});
