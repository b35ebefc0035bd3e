import type { Container, Node, Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import type { RuntimeContainer } from '../../runtime/plan/runtime-state.ts';
import { reservationOf } from './admission.ts';
import { allocatedPod, containerResize, decideResize, knownAllocation } from './resize.ts';

const node: Node = { status: { allocatable: { cpu: '2', memory: '1Gi', pods: '10' } } };
const asks = (cpu: string, memory = '100Mi', more: Partial<Container> = {}): Pod => ({
  metadata: { name: 'p' },
  spec: { containers: [{ name: 'c', resources: { requests: { cpu, memory } }, ...more }] },
});

describe('decideResize', () => {
  const before = asks('500m');
  const allocation = knownAllocation(before);
  const others = () => [reservationOf(asks('1'))];

  it('does nothing for a pod whose requests are already allocated', () => {
    expect(decideResize(asks('500m'), allocation, others, node)).toBeUndefined();
    expect(allocatedPod(before, allocation)).toBe(before);
  });

  it('allocates a resize that fits', () => {
    const outcome = decideResize(asks('1'), allocation, others, node);
    expect(outcome?.pending).toBeUndefined();
    expect(outcome?.reservation.requests['cpu']).toBe(1000);
    expect(allocatedPod(asks('1'), outcome?.allocation ?? new Map())).toEqual(asks('1'));
  });

  it('defers a resize that does not fit beside other pods, and keeps the allocation', () => {
    const outcome = decideResize(asks('1100m'), allocation, others, node);
    expect(outcome?.pending).toEqual({
      reason: 'Deferred',
      message: "Node didn't have enough resource: cpu, requested: 1100, used: 1000, capacity: 2000",
    });
    expect(outcome?.reservation.requests['cpu']).toBe(500);
    expect(allocatedPod(asks('1100m'), outcome?.allocation ?? new Map())).toEqual(before);
  });

  it('defers a resize beyond the node’s capacity too', () => {
    expect(decideResize(asks('500m', '2Gi'), allocation, others, node)?.pending).toEqual({
      reason: 'Deferred',
      message: expect.stringMatching(/^Node didn't have enough resource: memory, requested: 2147483648, /),
    });
  });
});

it('knownAllocation recovers the allocation from the status of running containers', () => {
  const resources = { requests: { cpu: '100m' } };
  const status = { name: 'c', image: '', imageID: '', ready: true, restartCount: 0, resources };
  const withState = (state: object): Pod => ({ ...asks('1'), status: { containerStatuses: [{ ...status, state }] } });
  expect(knownAllocation(withState({ running: {} })).get('c')).toEqual(resources);
  expect(knownAllocation(withState({ waiting: {} })).get('c')?.requests?.['cpu']).toBe('1');
});

describe('containerResize', () => {
  const runs = (cpuShares: number, memoryBytes: number): RuntimeContainer => ({
    id: 'c',
    podUid: 'u',
    name: 'c',
    attempt: 0,
    specHash: '',
    phase: 'running',
    createdAtMs: 0,
    image: '',
    imageId: '',
    sandboxId: 's',
    graceSeconds: 1,
    cgroup: { cpuShares, cpuQuotaMicros: 0, memoryBytes },
  });
  const restartForMemory = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
  const spec: Container = {
    name: 'c',
    resources: { requests: { cpu: '1' }, limits: { memory: '1Mi' } },
    resizePolicy: restartForMemory,
  };
  const pod: Pod = { spec: { containers: [spec] } };

  it.each([
    { name: 'nothing when the limits are right', running: runs(1024, 1 << 20), expected: undefined },
    { name: 'an update for CPU', running: runs(512, 1 << 20), expected: { needsRestart: false } },
    { name: 'a restart where the policy asks for one', running: runs(1024, 2 << 20), expected: { needsRestart: true } },
    { name: 'nothing when the cgroup is unknown', running: { ...runs(1, 1), cgroup: undefined }, expected: undefined },
  ])('is $name', ({ running, expected }) => {
    const { cgroup, ...rest } = running;
    const resize = containerResize(pod, spec, cgroup === undefined ? rest : { ...rest, cgroup });
    if (expected === undefined) {
      expect(resize).toBeUndefined();
    } else {
      expect(resize).toMatchObject({ ...expected, cgroup: { cpuShares: 1024, memoryBytes: 1 << 20 } });
    }
  });

  it.each([
    ['RestartContainer', '512Ki', 'c', true],
    ['RestartContainer', '1048576', 'c', undefined],
    ['RestartContainer', '512Ki', 'earlier', undefined],
    ['NotRequired', '512Ki', 'c', undefined],
  ])('with %s and a memory request of %s in the status of %s restarts: %s', (restartPolicy, memory, id, expected) => {
    const resources = { ...spec.resources, requests: { cpu: '1', memory: '1Mi' } };
    const wanted = { ...spec, resources, resizePolicy: [{ resourceName: 'memory', restartPolicy }] };
    const shown = { name: 'c', image: '', imageID: '', ready: true, restartCount: 0, containerID: `docker://${id}` };
    const status = { containerStatuses: [{ ...shown, resources: { requests: { memory } } }] };
    expect(containerResize({ ...pod, status }, wanted, runs(1024, 1 << 20))?.needsRestart).toBe(expected);
  });

  it('is not needed for a quota that was rounded up for systemd', () => {
    const limited: Container = { name: 'c', resources: { limits: { cpu: '255m' } } };
    const running = { ...runs(261, 0), cgroup: { cpuShares: 261, cpuQuotaMicros: 26_000, memoryBytes: 0 } };
    expect(containerResize(pod, limited, running)).toBeDefined();
    expect(containerResize(pod, limited, { ...running, quotaStepMicros: 1_000 })).toBeUndefined();
  });
});
