import type { Node } from '@wherry/api';
import { seededRandom } from '@wherry/daemon';
import { afterEach, expect, it } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import {
  hollowClock,
  isReady,
  putPod,
  startTestKubelet,
  statusOf,
  type TestKubelet,
  until,
} from '../testing/test-kubelet.ts';
import type { ShutdownInhibitor } from './graceful-shutdown.ts';

const running: TestKubelet[] = [];
afterEach(async () => {
  for (const kubelet of running.splice(0)) {
    await kubelet[Symbol.asyncDispose]();
  }
});

/** A fake inhibitor: the test triggers the shutdown, and it records the locks. */
class FakeMachine implements ShutdownInhibitor {
  heldMs: number | undefined;
  say: (isShuttingDown: boolean) => void = () => undefined;

  async follow(onChange: (isShuttingDown: boolean) => void, signal: AbortSignal): Promise<void> {
    this.say = onChange;
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
  }

  hold(graceMs: number): Promise<() => void> {
    this.heldMs = graceMs;
    return Promise.resolve(() => {
      this.heldMs = undefined;
    });
  }
}

it('terminates pods before a shutdown, critical ones last, and admits no others', async () => {
  const inhibitor = new FakeMachine();
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1) });
  const kubelet = await startTestKubelet({ runtime, adapters: { inhibitor } });
  running.push(kubelet);
  const { api } = kubelet;
  putPod(api, { name: 'ordinary' });
  putPod(api, { name: 'critical', spec: { priority: 2_000_001_000 } });
  await until('both are ready', () => isReady(api, 'ordinary') && isReady(api, 'critical'));
  expect(inhibitor.heldMs).toBe(30_000);

  const order: string[] = [];
  inhibitor.say(true);
  await until('both have ended', () => {
    for (const name of ['ordinary', 'critical']) {
      if (statusOf(api, name).phase === 'Failed' && !order.includes(name)) {
        order.push(name);
      }
    }
    return order.length === 2;
  });
  expect(order).toEqual(['ordinary', 'critical']);
  expect(statusOf(api, 'ordinary')).toMatchObject({
    reason: 'Terminated',
    message: 'Pod was terminated in response to imminent node shutdown.',
  });
  await until('the machine may go', () => inhibitor.heldMs === undefined);
  const ready = () =>
    (api.get('nodes', '', 'n1') as unknown as Node).status?.conditions?.find(({ type }) => type === 'Ready');
  await until('the node is not ready', () => ready()?.message === 'node is shutting down');

  putPod(api, { name: 'late' });
  await until('it is refused', () => statusOf(api, 'late').reason === 'NodeShutdown');

  inhibitor.say(false);
  await until('the node is ready again', () => ready()?.status === 'True');
  await until('the machine would wait the next time too', () => inhibitor.heldMs === 30_000);
});
