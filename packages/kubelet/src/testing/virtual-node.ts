// A kubelet with a hollow runtime on a virtual clock. Its PLEG lists at whole seconds.
import { ApiClient } from '@wherry/client';
import { seededRandom, systemClock, VirtualClock } from '@wherry/daemon';
import { onTestFinished } from 'vitest';
import type { ContainerServices, KubeletAdapters, NodeAdapters } from '../assembly/adapters.ts';
import { hollowAdapters } from '../hollow/adapters.ts';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { FakeApi } from './fake-api.ts';
import { startTestKubelet } from './test-kubelet.ts';

const STEP_MS = 50;
const WAIT_MS_MAX = 200_000;

export interface VirtualNodeOptions {
  readonly api?: FakeApi;
  readonly clock?: VirtualClock;
  readonly runtime?: HollowRuntime;
  readonly adapters?: Partial<KubeletAdapters>;
  /** They replace those of a hollow node. */
  readonly services?: Partial<ContainerServices>;
  /** How long the kubelet has run when the test gets it. */
  readonly ageMs?: number;
}

export async function startVirtualNode(options: VirtualNodeOptions = {}) {
  const { clock = new VirtualClock(), ageMs = 20_100 } = options;
  const runtime = options.runtime ?? new HollowRuntime({ clock, random: seededRandom(1) });
  const api = options.api ?? new FakeApi();
  const startServices: NodeAdapters['startServices'] = async (parts) => ({
    ...(await hollowAdapters(runtime, { client: new ApiClient(api), clock }).startServices(parts)),
    ...options.services,
  });
  const node = await startTestKubelet({ runtime, api, adapters: { clock, startServices, ...options.adapters } });
  const pass = async (ms: number) => {
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      await clock.advance(STEP_MS);
      await systemClock.sleep(0);
    }
  };
  // The kubelet's end waits for timers that no signal cancels.
  const stop = async () => {
    await Promise.all([node[Symbol.asyncDispose](), pass(1_000)]);
  };
  onTestFinished(stop);
  const secondsUntil = async (holds: () => unknown) => {
    const startMs = clock.monotonicMs();
    while (!holds()) {
      if (clock.monotonicMs() - startMs > WAIT_MS_MAX) {
        throw new Error(`never came true: ${holds}`);
      }
      await pass(STEP_MS);
    }
    return Math.round((clock.monotonicMs() - startMs) / 1000);
  };
  await pass(ageMs);
  return { api, clock, runtime, pass, secondsUntil, stop };
}
