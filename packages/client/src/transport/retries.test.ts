import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { withRetries, withRetryAfter } from './retries.ts';
import { connectionError, readBody } from './transport.ts';

/** A server that answers `refusals` times with this status and header, and then with 201. */
function refusing(status, retryAfter, refusals = 2) {
  const clock = new VirtualClock();
  const sentAtMs = [];
  const server = new ScriptedTransport(() => {
    sentAtMs.push(clock.monotonicMs());
    return sentAtMs.length > refusals ? json({}, 201) : { ...json({}, status), headers: { 'retry-after': retryAfter } };
  });
  return { clock, sentAtMs, server, transport: withRetries(server, clock) };
}

const create = { method: 'POST', path: '/api/v1/namespaces', body: '{}' } as const;

it.each([
  [429, '3', [0, 3_000, 6_000], 201],
  [504, '1', [0, 1_000, 2_000], 201],
  [429, undefined, [0], 429],
  [429, 'Wed, 21 Oct 2015 07:28:00 GMT', [0], 429],
  [409, '1', [0], 409],
])('after %i with Retry-After %s, a request is sent at %j', async (status, retryAfter, expected, last) => {
  const { clock, sentAtMs, server, transport } = refusing(status, retryAfter);
  const response = transport.request(create);
  await clock.advance(60_000);
  expect((await response).status).toBe(last);
  expect(sentAtMs).toEqual(expected);
  expect(server.requests.at(-1)).toEqual(expected.length > 1 ? { ...create, isRetry: true } : create);
});

it('gives the refusal after ten more attempts', async () => {
  const { clock, sentAtMs, transport } = refusing(429, '1', 100);
  const response = transport.request(create);
  await clock.advance(60_000);
  expect((await response).status).toBe(429);
  expect(sentAtMs).toHaveLength(11);
});

it.each(['its signal aborts', 'the transport is closed'])('stops waiting when %s', async (cause) => {
  const { clock, sentAtMs, transport } = refusing(429, '10');
  const stop = new AbortController();
  const failure = transport.request({ ...create, signal: stop.signal }).catch((error) => error);
  await clock.advance(1_000);
  if (cause === 'its signal aborts') {
    stop.abort();
  } else {
    await transport.close();
  }
  await clock.advance(60_000);
  expect(await failure).toBeInstanceOf(Error);
  expect(sentAtMs).toEqual([0]);
});

const reset = connectionError('ECONNRESET', 'read ECONNRESET');
const lost = connectionError('ETIMEDOUT', 'http2: client connection lost');
const refused = connectionError('ECONNREFUSED', 'connection refused');
const undialed = connectionError('ETIMEDOUT', 'dial tcp: i/o timeout');
const get = { method: 'GET', path: '/a' };
const watch = { method: 'GET', path: '/a?watch=true' };

it.each([
  ['a GET after a reset', 11, 'fails', get, reset],
  ['a GET after a lost ping', 11, 'fails', get, lost],
  ['a GET after a refusal', 1, 'fails', get, refused],
  ["a GET after a dial's timeout", 1, 'fails', get, undialed],
  ['a watch after a reset', 11, 'is empty', watch, reset],
  ["a watch after a dial's timeout", 11, 'is empty', watch, undialed],
  ['a watch after a lost ping', 1, 'fails', watch, lost],
  ['a watch after a refusal', 1, 'fails', watch, refused],
  ['a stream after a reset', 1, 'fails', { ...get, failsWhenBroken: true }, reset],
  ...['POST', 'PUT', 'PATCH', 'DELETE'].map((method) => [`a ${method}`, 1, 'fails', { ...get, method }, reset]),
  ["a poll's GET after a reset", 1, 'fails', get, reset, withRetryAfter],
])('sends %s %i times, a second apart, and it %s', async (_, times, outcome, sent, error, wrap = withRetries) => {
  const clock = new VirtualClock();
  const sentAtMs = [];
  const request = async () => {
    sentAtMs.push(clock.monotonicMs());
    throw error;
  };
  const ended = wrap({ request }, clock)
    .request(sent)
    .then(
      async (response) => response.status === 200 && (await readBody(response)).length === 0 && 'is empty',
      (thrown) => thrown === error && 'fails',
    );
  await clock.advance(20_000);
  expect(await ended).toBe(outcome);
  expect(sentAtMs).toEqual(Array.from({ length: times }, (_, index) => index * 1_000));
});
