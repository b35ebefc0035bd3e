import type { HPAScalingRules } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { type History, newHistory, scaled } from './history.ts';
import { limitByBehavior, limitByDefault } from './limits.ts';

const nowMs = 1_000_000;
const second = 1_000;
const none: History = { recommendations: [], ups: [], downs: [] };
const input = (current: number, wanted: number, history = none, bounds = { min: 1, max: 100 }) => ({
  current,
  wanted,
  bounds,
  history,
  downscaleStabilizationMs: 300 * second,
  nowMs,
});

describe('limitPlainly', () => {
  it.each<[string, ReturnType<typeof input>, number, string, string]>([
    ['scales to the desired size', input(3, 5), 5, 'ReadyForNewScale', 'DesiredWithinRange'],
    ['doubles at most', input(5, 50), 10, 'ReadyForNewScale', 'ScaleUpLimit'],
    ['grows to four at least', input(1, 50), 4, 'ReadyForNewScale', 'ScaleUpLimit'],
    ['ends at the maximum', input(5, 9, none, { min: 1, max: 7 }), 7, 'ReadyForNewScale', 'TooManyReplicas'],
    ['ends at the minimum', input(5, 1, none, { min: 2, max: 7 }), 2, 'ReadyForNewScale', 'TooFewReplicas'],
    [
      'shrinks no further than was asked for lately',
      input(5, 1, {
        ...none,
        recommendations: [
          { replicas: 9, atMs: 0 },
          { replicas: 4, atMs: nowMs - 299 * second },
        ],
      }),
      4,
      'ScaleDownStabilized',
      'DesiredWithinRange',
    ],
    [
      'shrinks no further than it was when it was first seen',
      input(5, 1, newHistory(5, nowMs)),
      5,
      'ScaleDownStabilized',
      'DesiredWithinRange',
    ],
  ])('%s', (_what, given, replicas, able, limited) => {
    expect(limitByDefault(given)).toMatchObject({ replicas, able: { reason: able }, limited: { reason: limited } });
  });
});

describe('limitByBehavior', () => {
  const pods = (value: number, periodSeconds = 60) => ({ type: 'Pods', value, periodSeconds });
  const percent = (value: number, periodSeconds = 60) => ({ type: 'Percent', value, periodSeconds });
  const rules = (selectPolicy: string, ...policies: NonNullable<HPAScalingRules['policies']>): HPAScalingRules => ({
    stabilizationWindowSeconds: 0,
    selectPolicy,
    policies,
  });
  const free = rules('Max', percent(1_000));

  it.each<[string, HPAScalingRules, number, number, string]>([
    ['adds so many pods', rules('Max', pods(4)), 5, 9, 'ScaleUpLimit'],
    ['adds so many per cent, rounded up', rules('Max', percent(10)), 5, 6, 'ScaleUpLimit'],
    ['takes the larger step', rules('Max', pods(4), percent(100)), 10, 20, 'ScaleUpLimit'],
    ['takes the smaller step', rules('Min', pods(4), percent(100)), 10, 14, 'ScaleUpLimit'],
    ['adds nothing', rules('Disabled', pods(4)), 10, 10, 'ScaleUpLimit'],
  ])('scaling up, it %s', (_what, scaleUp, current, replicas, reason) => {
    const found = limitByBehavior(input(current, 50), { scaleUp, scaleDown: free });
    expect(found).toMatchObject({ replicas, limited: { status: 'True', reason } });
  });

  it.each<[string, HPAScalingRules, number, string]>([
    ['takes so many pods', rules('Max', pods(4)), 6, 'ScaleDownLimit'],
    ['takes so many per cent', rules('Max', percent(10)), 9, 'ScaleDownLimit'],
    ['takes the larger step', rules('Max', pods(4), percent(10)), 6, 'ScaleDownLimit'],
    ['takes the smaller step', rules('Min', pods(4), percent(10)), 9, 'ScaleDownLimit'],
    ['takes nothing', rules('Disabled', pods(4)), 10, 'ScaleDownLimit'],
    ['goes down to the minimum', rules('Max', percent(100)), 2, 'TooFewReplicas'],
  ])('scaling down, it %s', (_what, scaleDown, replicas, reason) => {
    const found = limitByBehavior(input(10, 1, none, { min: 2, max: 50 }), { scaleUp: free, scaleDown });
    expect(found).toMatchObject({ replicas, limited: { status: 'True', reason } });
  });

  it('counts earlier scale events within a policy’s period', () => {
    const behavior = { scaleUp: rules('Max', pods(4)), scaleDown: free };
    const lately = scaled(none, 5, 8, 60 * second, nowMs - 30 * second);
    expect(limitByBehavior(input(8, 50, lately), behavior).replicas).toBe(9);
    const longAgo = scaled(none, 5, 8, 60 * second, nowMs - 61 * second);
    expect(limitByBehavior(input(8, 50, longAgo), behavior).replicas).toBe(12);
  });

  it('stabilizes on the lowest recent recommendation when scaling up, and the highest when scaling down', () => {
    const recommendations = [3, 7].map((replicas) => ({ replicas, atMs: nowMs - 20 * second }));
    const waiting = { ...free, stabilizationWindowSeconds: 30 };
    const behavior = { scaleUp: waiting, scaleDown: waiting };
    const history = { ...none, recommendations };
    expect(limitByBehavior(input(5, 9, history), behavior)).toMatchObject({
      replicas: 5,
      able: { reason: 'ScaleUpStabilized' },
    });
    expect(limitByBehavior(input(5, 1, history), behavior)).toMatchObject({
      replicas: 5,
      able: { reason: 'ScaleDownStabilized' },
    });
  });

  it('uses the default scale-down window when none is set', () => {
    const { stabilizationWindowSeconds: _, ...open } = free;
    expect(
      limitByBehavior(input(5, 1, newHistory(5, nowMs - 299 * second)), { scaleUp: free, scaleDown: open }).replicas,
    ).toBe(5);
  });
});
