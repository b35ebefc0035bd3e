import { describe, expect, it } from 'vitest';
import { newPodInfo } from '../framework/pod-info.ts';
import { nodeResourcesFit } from '../plugins/node-resources-fit.ts';
import { taintToleration } from '../plugins/taint-toleration.ts';
import { node, pod } from '../testing/cluster-builder.ts';
import { type QueuedPod, SchedulingQueue } from './scheduling-queue.ts';

const info = (name: string, priority = 0, spec = {}) => newPodInfo(pod(name, { spec: { priority, ...spec } }));

function newQueue(): SchedulingQueue {
  return new SchedulingQueue([{ schedulerName: 'default-scheduler', filters: [nodeResourcesFit(), taintToleration] }]);
}
function popped(queue: SchedulingQueue, nowMs: number): QueuedPod {
  const queued = queue.pop(nowMs);
  if (queued === undefined) {
    throw new Error('nothing to pop');
  }
  return queued;
}
const fit = new Set(['NodeResourcesFit']);

describe('SchedulingQueue', () => {
  it('pops the highest priority first, then the oldest', () => {
    const queue = newQueue();
    queue.add(info('late'), 2);
    queue.add(info('early'), 1);
    queue.add(info('important', 10), 3);
    expect([1, 2, 3].map(() => queue.pop(5)?.info.pod.metadata?.name)).toEqual(['important', 'early', 'late']);
    expect(queue.pop(5)).toBeUndefined();
  });

  it('moves an unschedulable pod at the time that it has announced, however that time is rounded', () => {
    for (let tenths = 1; tenths < 10; tenths++) {
      const queue = newQueue();
      queue.add(info('p'), 0);
      queue.refused(popped(queue, 0), fit, 330_000 + tenths / 10);
      queue.tick(queue.nextMoveMs);
      expect(queue.sizes.active).toBe(1);
    }
  });

  it.each([
    [false, 'backoff'],
    [true, 'active'],
  ])('holds a preemptor back until its evictions have ended; failed: %s', (hasFailed, state) => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    const preemptor = popped(queue, 0);
    queue.refused(preemptor, fit, 0);
    queue.beginPreemption(preemptor.info.key);
    queue.onEvent({ kind: 'pod-left', pod: info('victim', 0, { nodeName: 'a' }) }, 1);
    expect(preemptor.state).toBe('unschedulable');
    queue.endPreemption(preemptor.info.key, hasFailed, 2);
    expect(preemptor.state).toBe(state);
  });

  it('counts errors apart from the attempts in which a pod did not fit', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    for (const nowMs of [0, 330_000, 660_000]) {
      queue.refused(popped(queue, nowMs), fit, nowMs);
    }
    queue.failed(popped(queue, 990_000), 990_000);
    expect(queue.nextMoveMs).toBe(992_000);
  });

  it('counts a pod that was held back as gated, until it is tried again or removed', () => {
    const queue = newQueue();
    const none = { active: 0, backoff: 0, unschedulable: 0, gated: 0 };
    queue.add(info('p'), 0);
    queue.heldBack(popped(queue, 0), fit, 0);
    expect(queue.sizes).toEqual({ ...none, gated: 1 });
    const again = popped(queue, 330_000);
    expect(queue.sizes).toEqual(none);
    queue.heldBack(again, fit, 330_000);
    queue.remove(again.info.key);
    expect(queue.sizes).toEqual(none);
  });

  it('keeps an unschedulable pod until a relevant event, and moves it at the first flush after five minutes', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    queue.refused(popped(queue, 0), fit, 0);
    expect(queue.sizes).toEqual({ active: 0, backoff: 0, unschedulable: 1, gated: 0 });
    expect(queue.nextMoveMs).toBe(330_000);
    expect(queue.pop(329_999)).toBeUndefined();
    expect(queue.pop(330_000)?.attempts).toBe(2);
  });

  it.each([
    ['a pod that leaves', { kind: 'pod-left', pod: info('q') } as const, 1],
    ['a node with room', { kind: 'node-added', node: node('n') } as const, 1],
    ['a node without', { kind: 'node-added', node: node('n', { allocatable: { cpu: '0' } }) } as const, 0],
    ['a pod that comes', { kind: 'pod-placed', pod: info('q') } as const, 0],
  ])('with insufficient resources: %s', (_, event, moved) => {
    const queue = newQueue();
    queue.add(newPodInfo(pod('p', { requests: { cpu: '1' } })), 0);
    queue.refused(popped(queue, 0), fit, 0);
    expect(queue.onEvent(event, 10)).toBe(moved);
  });

  it('backs off 1, 2, 4, 8, 10, 10 seconds while busy, and until the next flush', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    let nowMs = 0;
    const waits = [0, 1, 2, 3, 4, 5].map(() => {
      const startMs = nowMs;
      queue.failed(popped(queue, nowMs), nowMs);
      nowMs = queue.nextMoveMs ?? Number.NaN;
      return nowMs - startMs;
    });
    expect(waits).toEqual([2000, 3000, 5000, 9000, 11_000, 11_000]);
    expect(queue.pop(nowMs - 1)).toBeUndefined();
  });

  it('retries a requeued pod at once when idle, and after its back-off otherwise', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    queue.refused(popped(queue, 0), fit, 0);
    queue.add(info('other'), 1);
    queue.onEvent({ kind: 'pod-left', pod: info('q') }, 1);
    expect(popped(queue, 2).info.pod.metadata?.name).toBe('other');
    expect(popped(queue, 2).info.pod.metadata?.name).toBe('p');
  });

  it('keeps the full back-off of a pod whose attempt ended in an error', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    queue.failed(popped(queue, 0), 0);
    expect(queue.pop(1999)).toBeUndefined();
    expect(queue.pop(2000)).toBeDefined();
  });

  it('retries an unschedulable pod when its spec changes, but not when only its status changes', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    queue.refused(popped(queue, 0), fit, 0);
    queue.update(info('p'), 10_000);
    expect(queue.sizes.unschedulable).toBe(1);
    queue.update(info('p', 0, { tolerations: [{ operator: 'Exists' }] }), 10_000);
    expect(queue.sizes.active).toBe(1);
  });

  it('drops a deleted pod, even while it is in flight', () => {
    const queue = newQueue();
    queue.add(info('p'), 0);
    const queued = popped(queue, 0);
    queue.remove('default/p');
    queue.refused(queued, fit, 0);
    expect(queue.sizes).toEqual({ active: 0, backoff: 0, unschedulable: 0, gated: 0 });
  });
});
