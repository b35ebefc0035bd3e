import { seededRandom, silentLogger } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { hollowClock, putPod, startTestKubelet } from '../testing/test-kubelet.ts';
import { AllocationManager } from './allocation-manager.ts';

it.each([
  ['is synced without a reservation', () => undefined],
  ['is synced, but is terminated', (state) => Object.assign(state, { phase: 'terminated' })],
])('a pod that %s fails the kubelet, and is not retried', async (message, corrupt) => {
  const admit = vi.spyOn(AllocationManager.prototype, 'admit').mockImplementation(async (state) => {
    corrupt(state);
    return 'admitted';
  });
  onTestFinished(() => admit.mockRestore());
  const failure = Promise.withResolvers();
  const logger = { ...silentLogger, error: failure.resolve };
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1) });
  await using kubelet = await startTestKubelet({ runtime, logger });
  const { metadata } = putPod(kubelet.api, { name: 'p' });
  expect((await failure.promise).err.message).toBe(`Invariant broken: Pod ${metadata.uid} ${message}`);
});
