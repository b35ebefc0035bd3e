import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readBody, type Transport } from './transport.ts';
import { undiciTransport } from './undici-transport.ts';

let seen: IncomingMessage[];
let transport: Transport;
const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
  seen.push(request);
  const body = await text(request);
  if (request.url === '/reset') {
    request.socket.destroy();
  } else if (request.url !== '/hang') {
    response.end(`${request.url} ${body}`);
  }
});
const send = async (path, more) =>
  String(await readBody(await transport.request({ method: 'POST', path, whole: true, ...more })));

beforeEach(async () => {
  seen = [];
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const headers = { 'impersonate-group': ['a', 'b'] };
  transport = undiciTransport({ server: `http://127.0.0.1:${server.address().port}`, connectionsMax: 2, headers });
});
afterEach(async () => {
  await transport.close();
  server.closeAllConnections();
  server.close();
});

test('each of many requests gets its own response, on the allowed connections', async () => {
  const bodies = Array.from({ length: 20 }, (_, index) => 'é'.repeat(index ** 4));
  expect(await Promise.all(bodies.map((body) => send('/a', { body })))).toEqual(bodies.map((body) => `/a ${body}`));
  expect(new Set(seen.map(({ socket }) => socket)).size).toBe(2);
  expect(seen[0].headersDistinct['impersonate-group']).toEqual(['a', 'b']);
});

test('a broken connection fails only its own request, which is not repeated', async () => {
  const results = await Promise.allSettled(['/reset', '/reset', '/a'].map((path) => send(path)));
  expect(results.map(({ reason, value }) => reason?.code ?? value)).toEqual([
    'UND_ERR_SOCKET',
    'UND_ERR_SOCKET',
    '/a ',
  ]);
  expect(seen).toHaveLength(3);
});

test('an unused connection that the server has closed is not used', async () => {
  await send('/a');
  await new Promise((resolve) => setImmediate(resolve));
  server.closeAllConnections();
  expect(await send('/b')).toBe('/b ');
});

test.each(['abort', 'close'])('%s fails running and waiting requests, and the waiting are never sent', async (how) => {
  const stop = new AbortController();
  const results = Promise.allSettled([1, 2, 3].map(() => send('/hang', { signal: stop.signal })));
  await expect.poll(() => seen.length).toBe(2);
  await (how === 'abort' ? stop.abort() : transport.close());
  expect((await results).map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
  expect(await send('/a').catch(({ message }) => message)).toBe(how === 'abort' ? '/a ' : 'The client is closed');
  expect(seen.filter(({ url }) => url === '/hang')).toHaveLength(2);
});
