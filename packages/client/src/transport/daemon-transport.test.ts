import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { daemonTransport } from './daemon-transport.ts';
import { connectionError } from './transport.ts';

const reset = connectionError('ECONNRESET', 'read ECONNRESET');
const upstream = new Set();

it.each([
  ['a GET after a reset', 11, upstream, 'GET', '/a', reset],
  ['a GET after a lost ping', 11, upstream, 'GET', '/a', connectionError('ETIMEDOUT', 'http2: client connection lost')],
  ['a GET after a refusal', 1, upstream, 'GET', '/a', connectionError('ECONNREFUSED', 'refused')],
  ["a GET after a dial's timeout", 1, upstream, 'GET', '/a', connectionError('ETIMEDOUT', 'dial tcp: i/o timeout')],
  ['a watch', 1, upstream, 'GET', '/a?watch=true', reset],
  ['a write', 1, upstream, 'PUT', '/a', reset],
  ['a mitigated GET', 1, undefined, 'GET', '/a', reset],
])('sends %s %i times, a second apart', async (_, times, mitigations, method, path, error) => {
  const clock = new VirtualClock();
  const sent = [];
  const request = async ({ multiplexed = false }) => {
    sent.push([clock.monotonicMs(), multiplexed]);
    throw error;
  };
  const transport = daemonTransport({ request }, { clock, logger: silentLogger, mitigations });
  const failed = expect(transport.request({ method, path })).rejects.toBe(error);
  await clock.advance(20_000);
  await failed;
  expect(sent).toEqual(Array.from({ length: times }, (_, index) => [index * 1_000, mitigations === upstream]));
});
