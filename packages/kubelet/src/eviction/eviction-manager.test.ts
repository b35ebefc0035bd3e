import type { Pod } from '@wherry/api';
import { createMetrics, silentLogger, VirtualClock } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { EvictionManager } from './eviction-manager.ts';
import { type Observations, type PodUsage, parseThresholds } from './plan/eviction.ts';

const well = { available: 90, capacity: 100 };

function world(hard: readonly string[], soft: readonly string[] = []) {
  const clock = new VirtualClock();
  const metrics = createMetrics();
  const state = {
    disk: 90,
    reclaims: 0,
    reclaim: () => Promise.resolve(false),
    terminated: [] as string[],
    evicted: [] as string[],
    graces: [] as number[],
    events: [] as string[],
    changes: 0,
  };
  const pods: readonly Pod[] = [
    { metadata: { uid: 'system' }, spec: { priority: 2e9, containers: [] } },
    { metadata: { uid: 'small' }, spec: { containers: [] } },
    { metadata: { uid: 'large' }, spec: { containers: [] } },
  ];
  const usageOf = (pod: Pod): PodUsage => {
    const diskBytes = { system: 900, small: 10, large: 500 }[pod.metadata?.uid ?? ''] ?? 0;
    return { pod, memoryBytes: 0, diskBytes, inodes: 0, processes: 0, containers: [], emptyDirs: new Map() };
  };
  const manager = new EvictionManager({
    thresholds: [...parseThresholds(hard), ...parseThresholds(soft, ['nodefs.available=1m'])],
    transitionMs: 300_000,
    softGraceMs: 7_000,
    observe: (): Promise<Observations> =>
      Promise.resolve({
        'memory.available': well,
        'nodefs.available': { available: state.disk, capacity: 100 },
        'nodefs.inodesFree': well,
        'pid.available': well,
      }),
    pods: () => pods.filter(({ metadata }) => !state.evicted.includes(metadata?.uid ?? '')),
    isTerminated: (uid) => state.terminated.includes(uid),
    usage: (asked) => Promise.resolve(asked.map(usageOf)),
    evict: (uid, _termination, graceMs) => {
      state.evicted.push(uid);
      state.graces.push(graceMs);
    },
    reclaimDisk: () => {
      state.reclaims++;
      return state.reclaim();
    },
    onConditions: () => void state.changes++,
    events: { event: (_node, _type, reason) => void state.events.push(reason) },
    nodeName: 'n1',
    clock,
    logger: silentLogger,
    metrics,
  });
  return { manager, state, clock, metrics };
}

describe('EvictionManager', () => {
  it('evicts nothing while no threshold is met', async () => {
    const { manager, state } = world(['nodefs.available<10%']);
    await manager.synchronize();
    expect(state).toMatchObject({ evicted: [], events: [], changes: 0 });
  });

  it('counts evictions by signal, from zero', async () => {
    const { manager, state, metrics } = world(['nodefs.available<10%']);
    const series = 'kubelet_evictions{eviction_signal="nodefs.available"}';
    expect(await metrics.registry.metrics()).toContain(`${series} 0`);
    state.disk = 5;
    await manager.synchronize();
    expect(await metrics.registry.metrics()).toContain(`${series} 1`);
  });

  it('evicts the largest consumer, never a critical pod, and keeps the condition for the transition period', async () => {
    const { manager, state, clock } = world(['nodefs.available<10%']);
    state.disk = 5;
    await manager.synchronize();
    expect(state).toMatchObject({ reclaims: 1, evicted: ['large'], graces: [1_000], events: ['EvictionThresholdMet'] });
    expect(manager.pressures()).toEqual(['DiskPressure']);
    state.disk = 50;
    await manager.synchronize();
    expect(manager.pressures()).toEqual(['DiskPressure']);
    await clock.advance(300_001);
    await manager.synchronize();
    expect(manager.pressures()).toEqual([]);
  });

  it('waits for the grace period of a soft threshold', async () => {
    const { manager, state, clock } = world([], ['nodefs.available<20%']);
    state.disk = 15;
    await manager.synchronize();
    expect(state.evicted).toEqual([]);
    expect(manager.pressures()).toEqual(['DiskPressure']);
    await clock.advance(60_000);
    await manager.synchronize();
    expect(state).toMatchObject({ evicted: ['large'], graces: [7_000] });
  });

  it.each([
    ['has terminated', ['large'], 10_000],
    ['is 30 s past its grace period', [], 21_000],
  ])('evicts the next pod only when the last one %s', async (_, terminated, waitMs) => {
    const { manager, state, clock } = world(['nodefs.available<10%']);
    state.disk = 5;
    await manager.synchronize();
    await clock.advance(10_000);
    await manager.synchronize();
    expect(state.evicted).toEqual(['large']);
    state.terminated = terminated;
    await clock.advance(waitMs);
    await manager.synchronize();
    expect(state.evicted).toEqual(['large', 'small']);
  });

  it.each([
    ['frees enough', 50, false, []],
    ['frees too little', 8, false, ['large']],
    ['fails', 5, true, ['large']],
    ['fails after it has freed enough', 50, true, []],
  ])('after garbage collection that %s', async (_, disk, fails, evicted) => {
    const { manager, state } = world(['nodefs.available<10%']);
    state.disk = 5;
    state.reclaim = async () => {
      state.disk = disk;
      if (fails) {
        throw new Error('the engine is down');
      }
      return true;
    };
    await manager.synchronize();
    expect(state.evicted).toEqual(evicted);
  });
});
