import { connectionError } from '@wherry/client';
import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { withSession } from './session.ts';

it.each([
  ['GET', 200, [0, 1_000, 2_000]],
  ['POST', 'ECONNRESET', [0]],
])('a %s whose connection is reset twice ends with %s, and is sent at %j', async (method, outcome, expected) => {
  const clock = new VirtualClock();
  const sentAtMs = [];
  const request = async () => {
    sentAtMs.push(clock.monotonicMs());
    if (sentAtMs.length <= 2) {
      throw connectionError('ECONNRESET', 'read ECONNRESET');
    }
    return { status: 200, headers: {} };
  };
  const connect = async () => ({ connection: {}, transport: { request, close: async () => undefined } });
  const context = { clock, signal: new AbortController().signal, machine: { connect } };
  const ended = withSession(context, {}, ({ client }) => client.raw({ method, path: '/api' })).then(
    ({ status }) => status,
    ({ code }) => code,
  );
  await clock.advance(5_000);
  expect([await ended, sentAtMs]).toEqual([outcome, expected]);
});
