import { expect, it } from 'vitest';
import { parseThresholds } from '../../eviction/plan/eviction.ts';
import type { KubeletConfig } from '../kubelet-config.ts';
import { configz } from './configz.ts';

it('configz uses upstream’s field names', () => {
  const thresholds = [
    ...parseThresholds(['memory.available<100Mi', 'nodefs.available<10%']),
    ...parseThresholds(['pid.available<5%'], ['pid.available=1m30s']),
  ];
  const config = {
    podCidrs: ['10.244.1.0/24', 'fd00:10:244:1::/64'],
    podsMax: 110,
    statusCheckMs: 10_000,
    imageGc: { high: 0.85, low: 0.8, ageMsMin: 120_000 },
    eviction: { thresholds, transitionMs: 300_000, softGraceMs: 7_000 },
    shutdown: { allMs: 60_000, criticalMs: 20_000 },
  } as unknown as KubeletConfig;
  expect(configz(config)).toMatchObject({
    podCIDR: '10.244.1.0/24,fd00:10:244:1::/64',
    maxPods: 110,
    nodeStatusUpdateFrequency: '10s',
    imageGCHighThresholdPercent: 85,
    evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '10%' },
    evictionSoft: { 'pid.available': '5%' },
    evictionSoftGracePeriod: { 'pid.available': '1m30s' },
    evictionPressureTransitionPeriod: '5m0s',
    shutdownGracePeriod: '1m0s',
    shutdownGracePeriodCriticalPods: '20s',
  });
});
