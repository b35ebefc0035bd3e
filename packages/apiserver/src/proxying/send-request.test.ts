import { once } from 'node:events';
import { createServer } from 'node:http';
import { Agent } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { pump, sendRequest } from './send-request.ts';

const reset = expect.stringContaining('ECONNRESET');

it.each([
  ['GET', undefined, {}, 'ok'],
  ['GET', [], {}, 'ok'],
  ['OPTIONS', [], {}, 'ok'],
  ['GET', ['body'], {}, reset],
  ['POST', undefined, {}, reset],
  ['DELETE', [], {}, reset],
  ['DELETE', [], { 'idempotency-key': 'a' }, 'ok'],
])('a %s with the body %j and %j, when its reused connection is reset', async (method, chunks, headers, outcome) => {
  const used = new Set();
  const server = createServer({ keepAliveTimeout: 0 }, ({ socket }, response) => {
    if (used.has(socket)) {
      socket.resetAndDestroy();
    } else {
      response.end('ok');
    }
    used.add(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { address: host, port } = server.address() as AddressInfo;
  const agent = Object.assign(new Agent({ keepAlive: true }), { createConnection: () => connect(port, host) });
  const request = { host, port, method, path: '/', headers, signal: new AbortController().signal };
  const send = () =>
    sendRequest('https', { ...request, body: chunks && Readable.from(chunks) }, { agent }).then(
      text,
      (error) => error.message,
    );
  await Promise.all([once(agent, 'free'), send()]);
  expect(await send()).toEqual(outcome);
});

it('pump leaves no listener behind when it has waited for the backend', async () => {
  const outgoing = new Writable({ highWaterMark: 1, write: (_chunk, _encoding, done) => setImmediate(done) });
  await pump(Readable.from(['a', 'b', 'c']), outgoing as never);
  expect(outgoing.listenerCount('close')).toBe(0);
});
