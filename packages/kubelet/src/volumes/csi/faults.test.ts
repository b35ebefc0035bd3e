// Each call of a driver fails in each way, and the kubelet is killed at each step. No disk may stay attached, be used
// where it must not be, or be withheld from a pod that may have it.
import { describe, expect, it } from 'vitest';
import { type Call, CsiWorld, type Fault } from '../../testing/csi-world.ts';

/** Until the call times out. It outlasts the kubelet's other waits, so a longer one would show nothing new. */
const HANG_MS = 12_000;
const calls: readonly Call[] = ['capabilities', 'stage', 'publish', 'expand', 'unpublish', 'unstage'];
const faults: Readonly<Record<string, Fault>> = {
  fails: { code: 13 },
  'loses its answer': { code: 14, hasEffect: true },
  hangs: { code: 4, afterMs: HANG_MS },
  'hangs after its work': { code: 4, hasEffect: true, afterMs: HANG_MS },
};
const fates = ['stays', 'is deleted', 'is replaced'] as const;

/** @returns the number of steps */
async function play(call: Call, fault: Fault, fate: (typeof fates)[number], killAtStep: number): Promise<number> {
  const world = new CsiWorld();
  world.killAtStep = killAtStep;
  world.volumeSize = '2Ki';
  let hasHit = false;
  world.fault = (name) => {
    if (name !== call || hasHit) {
      return undefined;
    }
    hasHit = true;
    if (fate !== 'stays') {
      world.deletePod('first');
    }
    if (fate === 'is replaced') {
      world.addPod('second');
    }
    return fault;
  };
  world.addPod('first');
  for (const uid of ['first', 'second']) {
    await world.until(`${uid} has its volume`, () => world.runs(uid) || !world.pods.has(uid));
    world.deletePod(uid);
    await world.until('the fault has hit', () => hasHit);
  }
  await world.until('the disk is released', () => world.isClean);
  expect(world.violations, `kill at step ${killAtStep}`).toEqual([]);
  return world.steps;
}

describe.each(calls)('%s', (call) => {
  describe.each(Object.entries(faults))('%s', (_, fault) => {
    it.each(fates)('and the pod %s', async (fate) => {
      const steps = await play(call, fault, fate, Number.POSITIVE_INFINITY);
      for (let step = 1; step <= steps; step++) {
        await play(call, fault, fate, step);
      }
    });
  });
});
