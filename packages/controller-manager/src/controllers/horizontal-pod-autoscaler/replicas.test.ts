// Upstream's own cases of its replica calculator (replica_calculator_test.go), as tables.

import type { Pod, Stored } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import type { PodMetrics } from './readings.ts';
import { byAverageValue, byUsage, byUtilization, byValue, type ReplicaInput } from './replicas.ts';

const nowMs = Date.parse('2026-01-01T12:00:00Z');
const minuteMs = 60_000;
const at = (ms: number) => new Date(ms).toISOString();

/**
 * `+` ready, `-` unready, `h` ready and hot (just started), `H` unready and hot, `p` pending, `f` failed, `d` being
 * deleted.
 */
type Kinds = string;

function podsOf(kinds: Kinds, cpu = '1'): readonly Stored<Pod>[] {
  return [...kinds].map((kind, index): Stored<Pod> => {
    const isHot = kind === 'h' || kind === 'H';
    const startedMs = nowMs - (isHot ? 1 : 60) * minuteMs;
    const status = '+hpf'.includes(kind) ? 'True' : 'False';
    const phase = { p: 'Pending', f: 'Failed' }[kind] ?? 'Running';
    return asStored<Pod>({
      metadata: { name: `pod-${index}`, ...(kind === 'd' && { deletionTimestamp: at(nowMs) }) },
      spec: { containers: [{ name: 'c', resources: { requests: { cpu } } }] },
      status: {
        phase,
        startTime: at(startedMs),
        // An unready pod has never been ready. The samples of hot pods predate their readiness.
        conditions: [{ type: 'Ready', status, lastTransitionTime: at(isHot ? nowMs - 5_000 : startedMs) }],
      },
    });
  });
}

function metricsOf(levels: readonly (number | undefined)[]): PodMetrics {
  return new Map(
    levels.flatMap((value, index) =>
      value === undefined ? [] : [[`pod-${index}`, { value, atMs: nowMs - 2_000, windowMs: minuteMs }] as const],
    ),
  );
}

const state = (currentReplicas: number, kinds: Kinds, more: Partial<ReplicaInput> = {}): ReplicaInput => ({
  currentReplicas,
  pods: podsOf(kinds),
  tolerances: { up: 0.1, down: 0.1 },
  readiness: { cpuInitializationMs: 2 * minuteMs, initialReadinessDelayMs: 10_000 },
  nowMs,
  ...more,
});

describe('byUtilization', () => {
  const _ = undefined;
  it.each<[string, number, Kinds, (number | undefined)[], number, number, number]>([
    // name, current replicas, pods, CPU of each, target, desired replicas, utilization
    ['scales up', 3, '+++', [300, 500, 700], 30, 5, 50],
    ['scales up less with an unready pod', 3, '-++', [300, 500, 700], 30, 4, 60],
    ['scales up less with a hot pod', 3, 'h++', [300, 500, 700], 30, 4, 60],
    ['stays when unready pods would turn it', 3, '+--', [400, 500, 700], 30, 3, 40],
    ['stays when hot pods would turn it', 3, '+HH', [400, 500, 700], 30, 3, 40],
    ['ignores failed pods', 2, '++ff', [500, 700], 30, 4, 60],
    ['ignores pods that go', 2, '++dd', [500, 700], 30, 4, 60],
    ['scales down', 5, '+++++', [100, 300, 500, 250, 250], 50, 3, 28],
    ['scales down with unready pods', 5, '+++--', [100, 300, 500, 250, 250], 50, 2, 30],
    ['scales down without pending pods', 5, '+pppp', [100], 50, 1, 10],
    ['scales down with hot pods', 5, '+++HH', [100, 300, 500, 250, 250], 50, 2, 30],
    ['stays within the tolerance', 3, '+++', [1010, 1030, 1020], 100, 3, 102],
    ['takes missing pods for idle before it scales up', 4, '++++', [300, 500, 700, _], 30, 5, 50],
    ['takes missing pods for busy before it scales down', 4, '++++', [100, 100, 100, _], 50, 3, 10],
    ['stays when missing pods would turn it', 2, '++', [1000, _], 100, 2, 100],
    ['stays when missing pods would turn a scale-down', 2, '++', [400, _], 50, 2, 40],
  ])('%s', (_what, current, kinds, levels, target, replicas, utilization) => {
    const found = byUtilization(state(current, kinds), metricsOf(levels), 'cpu', '', target);
    expect(found).toMatchObject({ replicas, utilization });
  });

  it('has a tolerance for each direction', () => {
    const with40 = (tolerances: ReplicaInput['tolerances']) =>
      byUtilization(state(2, '++', { tolerances }), metricsOf([600, 600]), 'cpu', '', 50).replicas;
    expect(with40({ up: 0.1, down: 0.1 })).toBe(3);
    expect(with40({ up: 0.25, down: 0.1 })).toBe(2);
  });

  it('counts a single container when the metric names one', () => {
    const containers = ['app', 'side'].map((name) => ({
      name,
      resources: { requests: { cpu: name === 'app' ? '1' : '9' } },
    }));
    const pods = podsOf('++').map((pod) => ({ ...pod, spec: { containers } }));
    const found = byUtilization(state(2, '++', { pods }), metricsOf([1000, 1000]), 'cpu', 'app', 50);
    expect(found).toMatchObject({ replicas: 4, utilization: 100 });
  });

  it.each<[string, Partial<ReplicaInput>, (number | undefined)[], string]>([
    [
      'no requests',
      { pods: podsOf('+').map((pod) => ({ ...pod, spec: { containers: [{ name: 'c' }] } })) },
      [1],
      'missing request for cpu in container c of Pod pod-0',
    ],
    ['no pods', { pods: [] }, [1], 'no pods returned by selector while calculating replica count'],
    ['no figures', {}, [], 'did not receive metrics for targeted pods (pods might be unready)'],
  ])('fails with a reason: %s', (_what, more, levels, message) => {
    expect(() => byUtilization(state(1, '+', more), metricsOf(levels), 'cpu', '', 50)).toThrow(message);
  });
  it('finds no request for a resource named constructor', () => {
    const utilization = () => byUtilization(state(1, '+'), metricsOf([1]), 'constructor', '', 50);
    expect(utilization).toThrow('missing request for constructor');
  });
});

describe('byUsage', () => {
  it.each<[string, number, Kinds, number[], number, number, number]>([
    ['scales up', 3, '+++', [20_000, 10_000, 30_000], 15_000, 4, 20_000],
    ['does not mind readiness', 3, '++H', [50_000, 10_000, 30_000], 15_000, 6, 30_000],
    ['does not mind it at all', 3, 'H+H', [50_000, 15_000, 30_000], 15_000, 7, 31_666],
    ['scales down', 5, '+++++', [12_000, 12_000, 12_000, 12_000, 12_000], 20_000, 3, 12_000],
  ])('%s', (_what, current, kinds, levels, target, replicas, usage) => {
    expect(byUsage(state(current, kinds), metricsOf(levels), undefined, target)).toEqual({ replicas, usage });
  });
});

describe('a single value for all pods', () => {
  it.each<[string, number, Kinds, number, number, number]>([
    ['scales up', 3, '+++', 20_000, 15_000, 4],
    ['counts ready pods only', 3, '-+-', 50_000, 10_000, 5],
    ['scales down', 5, '+++++', 12_000, 20_000, 3],
    ['scales from zero', 0, '', 3_000, 1_000, 3],
  ])('%s', (_what, current, kinds, usage, target, replicas) => {
    expect(byValue(state(current, kinds), usage, target)).toEqual({ replicas, usage });
  });

  it.each([
    ['shares it out', 3, 20_000, 5_000, 4, 6_667],
    ['shares it out among fewer', 5, 6_000, 2_000, 3, 1_200],
  ])('%s', (_what, current, usage, target, replicas, each) => {
    expect(byAverageValue({ up: 0.1, down: 0.1 }, current, usage, target)).toEqual({ replicas, usage: each });
  });
});
