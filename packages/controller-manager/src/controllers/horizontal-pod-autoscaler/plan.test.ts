import type { HorizontalPodAutoscaler, MetricSpec, Scale } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { afterRescale, needsReadings, type PlanInput, planAutoscaler } from './plan.ts';
import type { Reading } from './readings.ts';

const now = '2026-01-01T12:00:00Z';
const nowMs = Date.parse(now);
const cpu: MetricSpec = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
};
const queue: MetricSpec = {
  type: 'External',
  external: {
    metric: { name: 'queue', selector: { matchLabels: { of: 'web' } } },
    target: { type: 'AverageValue', averageValue: '10' },
  },
};

const scaleOf = (replicas: number): Scale => ({ spec: { replicas }, status: { replicas, selector: 'app=web' } });
const podNames = (count: number) => Array.from({ length: count }, (_, index) => `p${index}`);

function planOf(replicas: number, readings: readonly Reading[], more: Partial<PlanInput['autoscaler']['spec']> = {}) {
  const autoscaler = asStored<HorizontalPodAutoscaler>({
    spec: {
      minReplicas: 2,
      maxReplicas: 10,
      metrics: [cpu, queue],
      scaleTargetRef: { kind: 'Deployment', name: 'web' },
      ...more,
    },
    status: { desiredReplicas: 7 },
  });
  const pods = podNames(replicas).map((name) => ({
    metadata: { name },
    spec: { containers: [{ name: 'c', resources: { requests: { cpu: '1' } } }] },
    status: {
      phase: 'Running',
      startTime: '2026-01-01T00:00:00Z',
      conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z' }],
    },
  }));
  const settings = { tolerance: 0.1, downscaleStabilizationMs: 0, cpuInitializationMs: 0, initialReadinessDelayMs: 0 };
  const history = { recommendations: [], ups: [], downs: [] };
  const input: PlanInput = {
    autoscaler,
    scale: scaleOf(replicas),
    readings,
    pods: pods.map(asStored),
    history,
    settings,
    nowMs,
    now,
  };
  return { input, plan: planAutoscaler(input) };
}

const using = (milli: number, count: number): Reading => ({
  kind: 'pods',
  metrics: new Map(podNames(count).map((name) => [name, { value: milli, atMs: nowMs, windowMs: 1 }])),
});
const failed: Reading = { kind: 'failed', message: 'unable to get metrics for resource cpu: none' };
const conditionsOf = ({ plan }: ReturnType<typeof planOf>) =>
  plan.status.conditions?.map(({ type, status, reason }) => `${type} ${status} ${reason}`);

describe('planAutoscaler', () => {
  it('follows the highest proposal, and reports all metrics', () => {
    const found = planOf(4, [using(600, 4), { kind: 'value', value: 80_000 }]);
    expect(found.plan.rescale).toEqual({
      replicas: 8,
      reason:
        'external metric queue(&LabelSelector{MatchLabels:map[string]string{of: web,},MatchExpressions:[]LabelSelectorRequirement{},}) above target',
    });
    expect(found.plan.status.currentMetrics).toMatchObject([
      { type: 'Resource', resource: { name: 'cpu', current: { averageUtilization: 60, averageValue: '600m' } } },
      { type: 'External', external: { current: { averageValue: '20' } } },
    ]);
    expect(conditionsOf(found)).toEqual([
      'AbleToScale True ReadyForNewScale',
      'ScalingActive True ValidMetricFound',
      'ScalingLimited False DesiredWithinRange',
    ]);
  });

  it('scales down when all metrics are below their targets', () => {
    const { plan } = planOf(8, [using(200, 8), { kind: 'value', value: 10_000 }]);
    expect(plan.rescale).toEqual({ replicas: 4, reason: 'All metrics below target' });
  });

  it('scales up despite a failed metric, but never down', () => {
    const value: Reading = { kind: 'value', value: 80_000 };
    expect(planOf(4, [failed, value]).plan).toMatchObject({
      rescale: { replicas: 8 },
      events: [{ reason: 'FailedGetResourceMetric' }],
    });
    const down = planOf(9, [failed, value]);
    expect(down.plan.rescale).toBeUndefined();
    expect(down.plan.status).toMatchObject({ currentReplicas: 9, desiredReplicas: 7 });
    expect(conditionsOf(down)).toEqual([
      'AbleToScale True SucceededGetScale',
      'ScalingActive False FailedGetResourceMetric',
    ]);
    expect(down.plan.events).toEqual([
      {
        type: 'Warning',
        reason: 'FailedGetResourceMetric',
        message: 'failed to get cpu utilization: unable to get metrics for resource cpu: none',
      },
      {
        type: 'Warning',
        reason: 'FailedComputeMetricsReplicas',
        message:
          'invalid metrics (1 invalid out of 2), first error is: failed to get cpu resource metric value: failed to get cpu utilization: unable to get metrics for resource cpu: none',
      },
    ]);
  });

  it('keeps the place of a failed metric in currentMetrics', () => {
    const { currentMetrics } = planOf(4, [failed, { kind: 'value', value: 80_000 }]).plan.status;
    expect(currentMetrics?.map(({ type }) => type)).toEqual(['', 'External']);
  });

  it('shows memory in binary units', () => {
    const metrics = [
      { type: 'Resource', resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '1Gi' } } },
    ];
    const { currentMetrics } = planOf(2, [using(150 * 2 ** 20 * 1000, 2)], { metrics }).plan.status;
    expect(currentMetrics?.[0]?.resource?.current).toEqual({ averageValue: '150Mi' });
  });

  it('uses the value that the type of an object target names', () => {
    const target = { type: 'Value', value: '2', averageValue: '1m' };
    const metrics = [
      { type: 'Object', object: { describedObject: { kind: 'Service', name: 'a' }, metric: { name: 'm' }, target } },
    ];
    expect(planOf(2, [{ kind: 'value', value: 3000 }], { metrics }).plan.rescale?.replicas).toBe(3);
  });

  it('reports a selector that cannot be used, and keeps the size', () => {
    const { input } = planOf(4, []);
    const plan = planAutoscaler({ ...input, pods: { reason: 'AmbiguousSelector', message: 'two' } });
    expect(plan.events.map(({ reason }) => reason)).toEqual(['AmbiguousSelector', 'FailedComputeMetricsReplicas']);
    expect(plan).toMatchObject({ rescale: undefined, status: { currentReplicas: 4, desiredReplicas: 7 } });
    expect(conditionsOf({ input, plan })).toEqual([
      'AbleToScale True SucceededGetScale',
      'ScalingActive False AmbiguousSelector',
    ]);
  });

  it.each([
    ['above its maximum', 12, { replicas: 10, reason: 'Current number of replicas above Spec.MaxReplicas' }],
    ['below its minimum', 1, { replicas: 2, reason: 'Current number of replicas below Spec.MinReplicas' }],
    ['switched off', 0, undefined],
  ])('reads no metrics of a target that is %s', (_what, replicas, rescale) => {
    const found = planOf(replicas, []);
    expect(needsReadings(found.input.autoscaler, found.input.scale)).toBe(false);
    expect(found.plan.rescale).toEqual(rescale);
    if (replicas === 0) {
      expect(conditionsOf(found)).toContain('ScalingActive False ScalingDisabled');
    }
  });

  it('records scale events for behavior policies', () => {
    const behavior = { scaleUp: { policies: [{ type: 'Pods', value: 9, periodSeconds: 60 }] }, scaleDown: {} };
    const { input, plan } = planOf(4, [using(800, 4), failed], { behavior });
    const after = afterRescale(input, plan, 7);
    expect(after.history.ups).toEqual([{ change: 3, atMs: nowMs }]);
    expect(after.status).toMatchObject({ lastScaleTime: now });
    expect(after.status.conditions?.[0]).toMatchObject({
      reason: 'SucceededRescale',
      message: 'the HPA controller was able to update the target scale to 7',
    });
  });
});

it('scales from zero only if it has scaled to zero itself', () => {
  const { input, plan } = planOf(1, [using(0, 1)], { minReplicas: 0, metrics: [cpu, queue] });
  expect(needsReadings(input.autoscaler, scaleOf(0))).toBe(false);
  const { status } = afterRescale(input, plan, 0);
  expect(status.conditions).toContainEqual(expect.objectContaining({ type: 'ScaledToZero', status: 'True' }));
  expect(needsReadings({ ...input.autoscaler, status }, scaleOf(0))).toBe(true);
});
