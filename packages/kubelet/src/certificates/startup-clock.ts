// On a node of the control plane the API server is a static pod, so the kubelet's first requests fail. By the time the
// server is ready, their back-offs have grown to several seconds. This ends them then. It applies only to the first
// minute of a kubelet with static pods, so nodes return from an outage as gradually as upstream's.
import { readBody, type Transport } from '@wherry/client';
import { type Clock, pause, type Scope } from '@wherry/daemon';

const POLL_MS = 200;
const STARTUP_MS = 60_000;

export interface StartupOptions {
  readonly hasStaticPods: () => boolean;
  readonly clock: Clock;
  readonly scope: Scope;
}

/** A clock for back-offs. The sleeps that are under way end when the API server is first found ready. */
export function startupClock(transport: Transport, { hasStaticPods, clock, scope }: StartupOptions): Clock {
  const ready = new AbortController();
  let isStarting = true;
  scope.run('wait for the API server', async (signal) => {
    const endMs = clock.monotonicMs() + STARTUP_MS;
    while (!ready.signal.aborted && clock.monotonicMs() < endMs && (await pause(clock, POLL_MS, signal))) {
      if (!hasStaticPods()) continue;
      // The other requests log why the server cannot be reached.
      const isServerReady = await isReady(transport, signal).catch(() => false);
      if (isServerReady) ready.abort();
    }
    isStarting = false;
  });
  return {
    now: () => clock.now(),
    monotonicMs: () => clock.monotonicMs(),
    setTimer: (ms, act) => clock.setTimer(ms, act),
    async sleep(ms, signal) {
      if (!isStarting) return clock.sleep(ms, signal);
      await pause(clock, ms, AbortSignal.any([ready.signal, signal ?? ready.signal]));
      signal?.throwIfAborted();
    },
  };
}

async function isReady(transport: Transport, signal: AbortSignal): Promise<boolean> {
  const response = await transport.request({ method: 'GET', path: '/readyz', signal });
  await readBody(response);
  return response.status === 200;
}
