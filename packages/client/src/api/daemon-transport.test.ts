import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { connectionError } from '../transport/transport.ts';
import { daemonTransport } from './daemon-transport.ts';

it.each([
  [[], true],
  [['quick-reconnect'], false],
])('with the mitigations %j, a GET is repeated, and shares a connection: %s', async (mitigations, isShared) => {
  const clock = new VirtualClock();
  const sent = [];
  const request = async ({ multiplexed = false }) => {
    sent.push(multiplexed);
    if (sent.length === 1) {
      throw connectionError('ECONNRESET', 'read ECONNRESET');
    }
    return { status: 200, headers: {} };
  };
  const transport = daemonTransport({ request }, { clock, logger: silentLogger, mitigations: new Set(mitigations) });
  const response = transport.request({ method: 'GET', path: '/a' });
  await clock.advance(1_000);
  expect((await response).status).toBe(200);
  expect(sent).toEqual([isShared, isShared]);
});
