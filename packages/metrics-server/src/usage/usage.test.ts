import { describe, expect, it } from 'vitest';
import { type NodePoints, type Point, parsePoints } from './points.ts';
import { Readings } from './readings.ts';
import { podUsage, usageBetween } from './usage.ts';

const second = 1_000;
const point = (atMs: number, cpuSeconds: number, startedAtMs?: number): Point => ({
  atMs,
  cpuSeconds,
  startedAtMs,
  memoryBytes: 1024,
});

describe('parsePoints', () => {
  const text = `# HELP container_cpu_usage_seconds_total x
container_cpu_usage_seconds_total{container="c",namespace="n",pod="p"} 1.5 2000
container_memory_working_set_bytes{container="c",namespace="n",pod="p"} 2.048e3 2000
container_start_time_seconds{container="c",namespace="n",pod="p"} 1.25
container_cpu_usage_seconds_total{container="half",namespace="n",pod="p"} 1
node_cpu_usage_seconds_total 7
node_memory_working_set_bytes 100
something_else{a="b"} 1
`;
  it('reads the metrics that it needs, and skips containers that lack one', () => {
    const { node, pods } = parsePoints(text, 5_000);
    expect(node).toEqual({ atMs: 5_000, cpuSeconds: 7, memoryBytes: 100, startedAtMs: undefined });
    expect([...(pods.get('n/p') ?? [])]).toEqual([
      ['c', { atMs: 2_000, cpuSeconds: 1.5, memoryBytes: 2048, startedAtMs: 1_250 }],
    ]);
  });
});

describe('usageBetween', () => {
  it.each([
    ['half a CPU', point(0, 1, 0), point(10 * second, 6, 0), 500_000_000],
    ['nothing of one reading', point(0, 1), point(0, 1), undefined],
    ['nothing of a counter that went back', point(0, 5), point(second, 1), undefined],
    ['nothing of a container that was restarted', point(0, 1, 0), point(second, 5, 500), undefined],
  ])('reports %s', (_, before, last, expected) => expect(usageBetween(before, last)?.cpuNanoCores).toBe(expected));
});

describe('podUsage', () => {
  const usageOf = (before: Record<string, Point> | undefined, last: Record<string, Point>) =>
    podUsage(before && new Map(Object.entries(before)), new Map(Object.entries(last)), 15 * second);

  it('covers all containers, with the time of the oldest reading', () => {
    const last = { a: point(11 * second, 2), b: point(10 * second, 1) };
    expect(usageOf({ a: point(1 * second, 1), b: point(0, 1) }, last)).toMatchObject({
      atMs: 10 * second,
      windowMs: 10 * second,
      containers: [
        { name: 'a', cpuNanoCores: 100_000_000 },
        { name: 'b', cpuNanoCores: 0 },
      ],
    });
  });

  it.each([
    ['is not reported with a container that has only just started', 95 * second, undefined],
    ['is reported since the start of a young container', 88 * second, 83_333_333],
    ['is not reported for an old container without an earlier reading', 0, undefined],
  ])('%s', (_, startedAtMs, expected) => {
    const last = { a: point(100 * second, 1, startedAtMs) };
    expect(usageOf(undefined, last)?.containers[0]?.cpuNanoCores).toBe(expected);
  });
});

describe('Readings', () => {
  const read = (atMs: number, cpuSeconds: number): NodePoints => ({ node: point(atMs, cpuSeconds), pods: new Map() });

  it('keeps two readings per node, and ignores a repeated one', () => {
    const readings = new Readings(15 * second);
    readings.add('n', read(0, 0), 0);
    expect(readings.node('n')).toBeUndefined();
    readings.add('n', read(10 * second, 5), 0);
    readings.add('n', read(10 * second, 5), 0);
    expect(readings.node('n')?.cpuNanoCores).toBe(500_000_000);
  });

  it('drops nodes that are deleted, or unresponsive for three scrapes', () => {
    const readings = new Readings(15 * second);
    for (const name of ['gone', 'silent', 'there']) {
      readings.add(name, read(0, 0), name === 'silent' ? 0 : 40 * second);
    }
    readings.keepOnly(new Set(['silent', 'there']), 46 * second);
    expect(readings.size).toBe(1);
  });
});
