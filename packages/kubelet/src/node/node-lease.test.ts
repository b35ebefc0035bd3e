import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { FakeApi } from '../testing/fake-api.ts';
import { keepNodeLease, upstreamLeaseRetry } from './node-lease.ts';

const random = { next: () => 0 };
const registered = { metadata: { uid: 'uid' } };

it('creates no lease while its node is missing', async () => {
  const client = new ApiClient(new FakeApi());
  const clock = new VirtualClock();
  const stop = new AbortController();
  const nodes = [];
  const lease = { nodeName: 'a', random, durationSeconds: 40, node: () => nodes[0] };
  const running = keepNodeLease({ client, clock, logger: silentLogger, ...lease }, stop.signal);
  const read = () => client.get(resources.leases, 'a', { namespace: 'kube-node-lease' });
  await clock.advance(25_000);
  await expect(read()).rejects.toMatchObject({ code: 404 });
  nodes.push(registered);
  await clock.advance(10_000);
  expect((await read()).metadata.ownerReferences).toMatchObject([{ kind: 'Node', uid: 'uid' }]);
  stop.abort();
  await running;
});

it.each([
  [undefined, [1_130, 11_160, 21_190]],
  [250, [1_000, 11_000, 21_000]],
])('with alignMs %s, and responses that take 30 ms, renews at %j', async (alignMs, expected) => {
  const api = new FakeApi();
  const clock = new VirtualClock();
  const stop = new AbortController();
  const renewedAtMs: number[] = [];
  const client = new ApiClient({
    close: () => api.close(),
    async request(request) {
      if (request.method === 'PUT') {
        renewedAtMs.push(clock.monotonicMs());
      }
      if (request.method !== 'PATCH') {
        await clock.sleep(30);
      }
      return api.request(request);
    },
  });
  const lease = { nodeName: 'a', random, durationSeconds: 40, node: () => registered, firstWaitMs: 1_100, alignMs };
  const running = keepNodeLease({ client, clock, logger: silentLogger, ...lease }, stop.signal);
  await clock.advance(25_000);
  stop.abort();
  await running;
  expect(renewedAtMs).toEqual(expected);
});

it.each([
  [40, [10_000, 20_000]],
  [4, [1_000, 5_000]],
])(
  'with a lease of %i s, gives up a renewal that gets no answer and sends the next: %j',
  async (durationSeconds, expected) => {
    const api = new FakeApi();
    const clock = new VirtualClock();
    const stop = new AbortController();
    const sentAtMs: number[] = [];
    const client = new ApiClient({
      close: () => api.close(),
      async request(request) {
        if (request.method === 'PUT' && sentAtMs.push(clock.monotonicMs()) === 1) {
          await clock.sleep(65_000, request.signal);
        }
        return api.request(request);
      },
    });
    const lease = { nodeName: 'a', random, durationSeconds, node: () => registered };
    const running = keepNodeLease({ client, clock, logger: silentLogger, ...lease }, stop.signal);
    await clock.advance(80_000);
    stop.abort();
    await running;
    expect(sentAtMs.slice(0, 2)).toEqual(expected);
  },
);

it('as upstream, tries five times at once, then backs off, and reports each failure after the first', async () => {
  const clock = new VirtualClock();
  const stop = new AbortController();
  const sentAtMs: number[] = [];
  let reports = 0;
  const client = new ApiClient({
    close: async () => undefined,
    async request() {
      sentAtMs.push(clock.monotonicMs());
      throw new Error('connection refused');
    },
  });
  const lease = { nodeName: 'a', random, durationSeconds: 40, node: () => registered };
  const failing = { retry: upstreamLeaseRetry, onRepeatedFailure: () => reports++ };
  const running = keepNodeLease({ client, clock, logger: silentLogger, ...lease, ...failing }, stop.signal);
  await clock.advance(27_000);
  stop.abort();
  await running;
  expect(sentAtMs).toEqual([0, 0, 0, 0, 0, 0, 200, 600, 1_400, 3_000, 6_200, 12_600, 19_600, 26_600]);
  expect(reports).toBe(sentAtMs.length - 1);
});

/** Runs the lease for that long. `isRefused` decides about each request after the lease has been created. */
async function requestsWithin(ms, options, isRefused = (_method, _nowMs) => false) {
  const api = new FakeApi();
  const clock = new VirtualClock();
  const stop = new AbortController();
  const sent: string[] = [];
  const client = new ApiClient({
    close: () => api.close(),
    async request(request) {
      const nowMs = clock.monotonicMs();
      if (nowMs > 0) {
        sent.push(`${request.method} ${nowMs}`);
      }
      if (nowMs > 0 && isRefused(request.method, nowMs)) {
        throw new Error('refused');
      }
      return api.request(request);
    },
  });
  const lease = { nodeName: 'a', random, durationSeconds: 40, node: () => registered, retry: upstreamLeaseRetry };
  const running = keepNodeLease({ client, clock, logger: silentLogger, ...lease, ...options }, stop.signal);
  await clock.advance(ms);
  stop.abort();
  await running;
  return sent;
}

it('with jitter, makes each period up to 4 % longer', async () => {
  expect(await requestsWithin(25_000, { random: { next: () => 0.5 } })).toEqual(['PUT 10200', 'PUT 20400']);
});

it('as upstream, reads after five failed updates, and renews when a read succeeds', async () => {
  const sent = await requestsWithin(15_000, {}, (_, nowMs) => nowMs < 10_500);
  expect(sent).toEqual([...Array(5).fill('PUT 10000'), 'GET 10000', 'GET 10200', 'GET 10600', 'PUT 10600']);
});

it('as upstream, waits a whole period if only its updates fail', async () => {
  const round = (ms) => [...Array(5).fill(`PUT ${ms}`), `GET ${ms}`, ...Array(5).fill(`PUT ${ms}`)];
  expect(await requestsWithin(25_000, {}, (method) => method === 'PUT')).toEqual([10_000, 20_000].flatMap(round));
});
