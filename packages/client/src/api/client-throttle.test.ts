import { createMetrics, silentLogger, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { describe, expect, it } from 'vitest';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { withRetryAfter } from '../transport/retries.ts';
import { withTimeout } from '../transport/timeout.ts';
import { ApiClient } from './api-client.ts';
import { ClientThrottle } from './client-throttle.ts';
import { requestLimit } from './request-limit.ts';

function setUp(answers = []) {
  const clock = new VirtualClock();
  const startMs = clock.monotonicMs();
  const sent = [];
  const logged = [];
  const transport = new ScriptedTransport(({ path }) => {
    sent.push(`${path} ${clock.monotonicMs() - startMs}`);
    return answers.shift() ?? json({});
  });
  const metrics = createMetrics();
  const throttle = new ClientThrottle({
    clock,
    metrics,
    logger: { ...silentLogger, info: (fields) => logged.push(fields) },
  });
  const client = new ApiClient(withRetryAfter(transport, clock));
  const limited = (qps, burst) => {
    const own = throttle.limited(client, { qps, burst });
    return (path, signal, more) => own.raw({ method: 'GET', path, signal, ...more });
  };
  return { clock, sent, logged, limited, metrics };
}

describe('ClientThrottle', () => {
  it("takes no token for an informer's list", async () => {
    const { clock, sent, limited } = setUp();
    const get = limited(1, 1);
    void get('/pods', undefined, { isInformerList: true });
    void get('/a');
    await clock.advance(1_000);
    expect(sent).toEqual(['/pods 0', '/a 0']);
  });

  it('sends the burst at once and the rest in order, but holds back no watch and no other client', async () => {
    const { clock, sent, limited } = setUp();
    const get = limited(2, 2);
    for (const path of ['/a', '/b', '/c', '/d', '/e?watch=true']) {
      void get(path);
    }
    void limited(2, 2)('/other');
    await clock.advance(1_000);
    expect(sent).toEqual(['/e?watch=true 0', '/a 0', '/b 0', '/other 0', '/c 500', '/d 1000']);
  });

  it('has the seconds that requests have waited in its metrics', async () => {
    const { clock, limited, metrics } = setUp();
    const get = limited(2, 1);
    for (const path of ['/a', '/b', '/c']) {
      void get(path);
    }
    await clock.advance(1_000);
    expect(await scrape(metrics)).toMatchObject({
      'rest_client_rate_limiter_duration_seconds_sum{verb=GET}': 1.5,
      'rest_client_rate_limiter_duration_seconds_count{verb=GET}': 3,
    });
  });

  it('takes a token for a retry too', async () => {
    const { clock, sent, limited } = setUp([{ ...json({}, 429), headers: { 'retry-after': '1' } }]);
    void limited(0.2, 1)('/a');
    await clock.advance(5_000);
    expect(sent).toEqual(['/a 0', '/a 5000']);
  });

  it('logs a wait of more than a second, once in ten seconds', async () => {
    const { clock, logged, limited } = setUp();
    const get = limited(1, 1);
    for (let index = 0; index < 14; index++) {
      void get(`/${index}`);
    }
    await clock.advance(20_000);
    const { true: queue, false: lines } = Object.groupBy(logged, (fields) => 'wait' in fields);
    expect(lines.map(({ URL, delay }) => `${URL} ${delay}`)).toEqual(['/2 2s', '/12 12s']);
    expect(lines[0].reason).toBe('client-side throttling, not priority and fairness');
    expect(queue.at(-1).wait).toMatchObject({ kind: 'queue', setting: '--kube-api-qps', ms: 13_000 });
  });

  it('fails at once if the wait would exceed the deadline, and leaves the token to the next request', async () => {
    const { clock, sent, limited } = setUp();
    const get = limited(0.1, 1);
    await get('/a');
    await expect(withTimeout(clock, 5_000, (signal) => get('/b', signal))).rejects.toThrow(
      'client rate limiter Wait returned an error: rate: Wait(n=1) would exceed context deadline',
    );
    void get('/c');
    await clock.advance(10_000);
    expect(sent).toEqual(['/a 0', '/c 10000']);
  });
});

describe('requestLimit', () => {
  const upstream = { qps: 20, burst: 30 };

  it.each([
    [{}, false, upstream],
    [{}, true, undefined],
    [{ qps: '0.5' }, true, { qps: 0.5, burst: 30 }],
    [{ burst: 7 }, false, { qps: 20, burst: 7 }],
    [{ qps: '-1' }, false, undefined],
    [{ qps: '0', burst: 0 }, false, { qps: 5, burst: 10 }],
  ])('of %j, unlimited by default: %s', (given, isUnlimited, limit) => {
    expect(requestLimit(given, upstream, isUnlimited)).toEqual(limit);
  });

  it.each([
    [{ qps: 'fast' }, 'must be a number'],
    [{ qps: '1', burst: 0 }, 'must be greater than 0'],
  ])('refuses %j', (given, message) => {
    expect(() => requestLimit(given, upstream, false)).toThrow(message);
  });
});
