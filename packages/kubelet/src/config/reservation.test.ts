import { expect, it } from 'vitest';
import { parseThresholds } from '../eviction/plan/eviction.ts';
import { nodeResources } from '../node/plan/node-object.ts';
import { allocatableOf, parseReserved } from './reservation.ts';

const GI = 1024 ** 3;

function allocatable(capacity, kube, system, hard) {
  const reserved = parseReserved({ 'kube-reserved': kube, 'system-reserved': system });
  const amounts = allocatableOf(capacity, reserved, parseThresholds(hard));
  return nodeResources({ ...capacity, allocatable: amounts, podsMax: 110 }).allocatable;
}

// The example of the task "Reserve Compute Resources for System Daemons": 14.5 CPUs, 28.5Gi and 88Gi.
const node = { cpuMillis: 16_000, memoryBytes: 32 * GI, ephemeralStorageBytes: 100 * GI };

it('subtracts both reservations and the hard thresholds, with a percentage as a float32', () => {
  const kube = ['cpu=1000m', 'memory=2Gi', 'ephemeral-storage=1Gi'];
  const system = ['cpu=500m', 'memory=1Gi', 'ephemeral-storage=1Gi', 'pid=100'];
  expect(allocatable(node, kube, system, ['memory.available<500Mi', 'nodefs.available<10%'])).toMatchObject({
    cpu: '14500m',
    memory: `${(29 * 1024 - 500) * 1024}Ki`,
    'ephemeral-storage': String(88 * GI - 160),
  });
});

it('does not subtract a threshold of imagefs', () => {
  expect(allocatable(node, [], [], ['imagefs.available<15%'])['ephemeral-storage']).toBe('107374182400');
});

it('leaves a node that is smaller than the default threshold nine tenths', () => {
  const small = { ...node, memoryBytes: 50_000 * 1024 };
  expect(allocatable(small, [], [], ['memory.available<100Mi']).memory).toBe('45000Ki');
});

it.each([
  ['gpu=1', '--kube-reserved value failed to parse: cannot reserve "gpu" resource'],
  ['cpu', 'malformed pair, expect string=string'],
  ['cpu=-1', 'resource quantity for "cpu" cannot be negative: -1'],
  ['memory=lots', 'failed to parse quantity "lots" for "memory" resource'],
  ['cpu=17', 'Resource "cpu" has a reservation of 17 but capacity of 16. Expected capacity >= reservation.'],
])('refuses %s', (item, problem) => {
  expect(() => allocatable(node, [item], [], [])).toThrow(problem);
});
