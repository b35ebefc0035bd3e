import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { nodeOutbound } from './node-outbound.ts';

it('waits for a response as long as the backend takes, as for a long poll', async () => {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const clock = new VirtualClock();
  const target = { host: '127.0.0.1', port: server.address().port };
  const request = { ...target, method: 'GET', path: '/', headers: {}, signal: new AbortController().signal };
  const answered = nodeOutbound(clock).unpooled(false).send(request);
  const [, response] = await once(server, 'request');
  await clock.advance(3_600_000);
  response.end('late');
  expect(await answered.then(text)).toBe('late');
});
