import { describe, expect, test } from 'vitest';
import { ContainerHistory, type HistorySettings } from './container-history.ts';
import { cpuBuckets, DecayingHistogram, memoryBuckets } from './histogram.ts';
import { RunningContainer } from './running-container.ts';

const dayMs = 24 * 3_600_000;
const startMs = Date.parse('2026-01-01T00:00:00Z');
const MiB = 1024 ** 2;
const settings: HistorySettings = {
  cpuHalfLifeMs: dayMs,
  memoryHalfLifeMs: dayMs,
  memoryIntervalMs: dayMs,
  memoryIntervals: 8,
  oomBumpUpRatio: 1.2,
  oomMinBumpUpBytes: 100 * MiB,
};

test('the buckets are those of upstream, whose checkpoints can be read', () => {
  expect([cpuBuckets.count, memoryBuckets.count]).toEqual([176, 176]);
});

describe('DecayingHistogram', () => {
  test.each([
    ['nothing', [], 0.9, 0],
    ['the end of the only bucket', [[0.1, 1]], 0.5, 0.1],
    [
      'the lower of two when it weighs enough',
      [
        [0.1, 9],
        [2, 1],
      ],
      0.9,
      0.1,
    ],
    [
      'the upper one beyond that',
      [
        [0.1, 9],
        [2, 1],
      ],
      0.95,
      2,
    ],
  ] as const)('percentile is %s', (_, samples, share, expected) => {
    const histogram = new DecayingHistogram(cpuBuckets, dayMs);
    for (const [value, weight] of samples) {
      histogram.add(value, weight, startMs);
    }
    const found = histogram.percentile(share);
    expect(found).toBeGreaterThanOrEqual(expected);
    expect(found).toBeLessThanOrEqual(expected * 1.15);
  });

  test('an old sample weighs half after each half-life, however long that is', () => {
    for (const days of [2, 500]) {
      const histogram = new DecayingHistogram(cpuBuckets, dayMs);
      for (let index = 0; index < 3; index++) {
        histogram.add(1, 1, startMs);
      }
      histogram.add(0.1, 1, startMs + days * dayMs);
      expect(histogram.percentile(0.5)).toBeLessThan(0.2);
    }
  });

  test('subtract removes a sample', () => {
    const histogram = new DecayingHistogram(memoryBuckets, dayMs);
    histogram.add(500 * MiB, 1, startMs);
    histogram.subtract(500 * MiB, 1, startMs);
    expect(histogram.percentile(0.9)).toBe(0);
  });

  test('a checkpoint restores the whole history, which then accepts new samples', () => {
    const histogram = new DecayingHistogram(cpuBuckets, dayMs);
    for (let index = 1; index <= 20; index++) {
      histogram.add(index / 10, 0.1, startMs + index * 60_000);
    }
    const restored = new DecayingHistogram(cpuBuckets, dayMs, JSON.parse(JSON.stringify(histogram.checkpoint())));
    for (const one of [histogram, restored]) {
      one.add(5, 0.4, startMs + dayMs);
    }
    for (const share of [0.1, 0.5, 0.9, 0.95]) {
      expect(restored.percentile(share)).toBe(histogram.percentile(share));
    }
  });
});

describe('RunningContainer', () => {
  const peak = (act: (container: RunningContainer, history: ContainerHistory) => void): number => {
    const history = new ContainerHistory(settings);
    act(new RunningContainer(settings), history);
    return Math.round(history.memoryPeaks.percentile(1) / MiB);
  };
  const usage = (mebibytes: number, minutes: number) => ({
    cores: 0.1,
    bytes: mebibytes * MiB,
    atMs: startMs + minutes * 60_000,
  });

  test('counts a reading once, and of each day the highest memory', () => {
    const history = new ContainerHistory(settings);
    const container = new RunningContainer(settings);
    for (const one of [usage(100, 0), usage(100, 0), usage(900, 1), usage(200, 2)]) {
      container.add(history, one);
    }
    expect(history.samples).toBe(3);
    expect(history.memoryPeaks.percentile(0.01)).toBeGreaterThan(900 * MiB);
    container.add(history, usage(100, 3 * 24 * 60));
    expect(history.memoryPeaks.percentile(0.01)).toBeLessThan(120 * MiB);
  });

  test.each([
    ['at least 100 MiB more than it had asked for', 200, 300],
    ['a fifth more when that is more', 1000, 1200],
  ])('an OOM kill counts as %s', (_, requested, expected) => {
    const found = peak((container, history) => container.addOom(history, requested * MiB, startMs));
    expect(found).toBeGreaterThanOrEqual(expected);
    expect(found).toBeLessThan(expected * 1.06);
  });

  test('a second OOM kill does not raise the estimate of the first', () => {
    const found = peak((container, history) => {
      container.add(history, usage(100, 0));
      for (const minute of [1, 2]) {
        container.addOom(history, 100 * MiB, startMs + minute * 60_000);
      }
    });
    expect(found).toBeLessThan(215);
  });
});

test('ContainerHistory starts anew from a checkpoint of another format', () => {
  const history = new ContainerHistory(settings);
  history.addCpu(1, startMs);
  const saved = history.checkpoint(startMs);
  expect(new ContainerHistory(settings, saved)).toMatchObject({ samples: 1, firstSampleMs: startMs });
  expect(new ContainerHistory(settings, { ...saved, version: 'v2' }).samples).toBe(0);
});
