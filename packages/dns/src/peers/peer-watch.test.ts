import type { EndpointSlice } from '@wherry/api';
import { ApiClient, InformerCache, ownSlice } from '@wherry/client';
import { Scope, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { exchangeUdp } from '../forward/exchange.ts';
import { startFakeUpstream } from '../testing/fake-upstream.ts';
import { MANAGER, PeerWatch } from './peer-watch.ts';

const slice = (name: string, port: number): EndpointSlice => {
  const service = { namespace: 'kube-system', name: 'kube-dns' };
  const made = ownSlice({ name, service, manager: MANAGER, address: '127.0.0.1', ports: [{ port, protocol: 'UDP' }] });
  return { ...made, metadata: { ...made.metadata, uid: name } };
};

it('removes only the name server that does not respond', async () => {
  const alive = await startFakeUpstream(() => ({}));
  const dead = await startFakeUpstream(() => undefined);
  const slices = new InformerCache<EndpointSlice>({}, (object) => object);
  slices.replace([slice('own', dead.port), slice('alive', alive.port), slice('dead', dead.port)], '1');
  const removed = [];
  const client = new ApiClient({
    request: async ({ method, path }) => {
      removed.push(`${method} ${path.split('/').at(-1)}`);
      async function* body() {
        yield Buffer.from('{"kind":"Status","status":"Success"}');
      }
      return { status: 200, headers: {}, body: body() };
    },
    close: async () => {},
  });
  const scope = new Scope('test', silentLogger);
  const ownKeys = ['kube-system/own'];
  const clock = new VirtualClock();
  new PeerWatch({
    client,
    slices,
    ownKeys,
    exchange: exchangeUdp,
    silentMsMax: 0,
    clock,
    random: seededRandom(1),
    logger: silentLogger,
  }).run(scope);
  for (const round of [1, 2, 3]) {
    expect(removed).toEqual([]);
    await clock.advance(1_000);
    // Both have been asked, and only the probe of the dead one still waits.
    await expect.poll(() => [alive.asked.length, dead.asked.length, clock.pendingTimers]).toEqual([round, round, 1]);
    await clock.advance(1_000);
    await expect.poll(() => clock.pendingTimers).toBe(1);
  }
  expect(removed).toEqual(['DELETE dead']);
  await scope.close();
  await Promise.all([alive.close(), dead.close()]);
});

it.each([
  ['refuses', 0, 3_000],
  ['is silent', 1_000, 32_000],
])('as a kubelet, removes a name server that %s', async (_, failsAfterMs, expectedMs) => {
  const clock = new VirtualClock();
  const slices = new InformerCache<EndpointSlice>({}, (object) => object);
  slices.replace([slice('dead', 53)], '1');
  const removedAtMs = [];
  const client = { delete: async () => removedAtMs.push(clock.monotonicMs()) };
  const exchange = () => clock.sleep(failsAfterMs).then(() => Promise.reject(new Error('no answer')));
  const scope = new Scope('test', silentLogger);
  const options = { client, slices, ownKeys: [], exchange, silentMsMax: 30_000, clock };
  new PeerWatch({ ...options, random: seededRandom(1), logger: silentLogger }).run(scope);
  await clock.advance(40_000);
  await scope.close();
  expect(removedAtMs[0]).toBe(expectedMs);
});
