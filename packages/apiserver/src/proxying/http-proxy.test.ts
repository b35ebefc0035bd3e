import { once } from 'node:events';
import { createServer } from 'node:http';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { Dialer } from './dialer.ts';
import { HttpProxy } from './http-proxy.ts';

it('waits for a response as long as the backend takes, as for a long poll', async () => {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const clock = new VirtualClock();
  const target = { host: '127.0.0.1', port: server.address().port, secure: false };
  const incoming = { method: 'GET', bodyStream: () => Readable.from([]) };
  const proxy = new HttpProxy(new Dialer(undefined), clock);
  const answered = proxy.request(target, incoming, '/', {}, new AbortController().signal);
  const [, response] = await once(server, 'request');
  await clock.advance(3_600_000);
  response.end('late');
  expect(await answered.then(text)).toBe('late');
});
