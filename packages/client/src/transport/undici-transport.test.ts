import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resources } from '@wherry/api';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ApiClient } from '../api/api-client.ts';
import { readBody } from './transport.ts';
import { undiciTransport } from './undici-transport.ts';

/** Sends half of an object, and the rest on demand. */
const server = createServer({ keepAliveTimeout: 0 }, (_, response) => {
  response.writeHead(200, { 'content-type': 'application/json' });
  response.write('{"metadata":');
  finish = () => response.end('{}}');
});
let finish = () => {};
let transport: ReturnType<typeof undiciTransport>;
beforeEach(async ({ task }) => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  // Short only in the tests of this timeout, because any response may be slow on a busy machine.
  const timeoutMs = /stalls|pause/.test(task.name) ? 200 : undefined;
  transport = undiciTransport({ server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }, timeoutMs);
});
afterEach(async () => {
  await transport.close();
  server.closeAllConnections();
  server.close();
});

test('a response that stalls fails instead of blocking its caller forever', async () => {
  const client = new ApiClient(transport);
  await expect(client.get(resources.nodes, 'a')).rejects.toThrow('Body Timeout Error');
});

test('a stream may pause indefinitely', async () => {
  const response = await transport.request({ method: 'GET', path: '/logs' });
  const whole = readBody(response);
  await systemClock.sleep(1500);
  finish();
  expect(String(await whole)).toBe('{"metadata":{}}');
});

test('a hundred open streams keep no other request waiting', async () => {
  for (let count = 0; count <= 100; count++) {
    expect((await transport.request({ method: 'GET', path: '/logs' })).status).toBe(200);
  }
});

test('deletions keep their connection, though they have a body', async () => {
  const client = new ApiClient(transport);
  const sockets = new Set<unknown>();
  for (let count = 0; count < 10; count++) {
    const deleted = client.delete(resources.nodes, 'a');
    const [request] = await once(server, 'request');
    sockets.add(request.socket);
    finish();
    await deleted;
  }
  // undici may take a second one while it makes sure that the first is still open.
  expect(sockets.size).toBeLessThanOrEqual(2);
});

test('an abort ends a request whose response is incomplete', async () => {
  const stop = new AbortController();
  const got = new ApiClient(transport).get(resources.nodes, 'a', { signal: stop.signal });
  const [, response] = await once(server, 'request');
  stop.abort(new Error('no longer needed'));
  await Promise.all([expect(got).rejects.toThrow('no longer needed'), once(response, 'close')]);
});

test.each([
  [{ path: '/a b' }, 'Cannot request "/a b": the path has a character that must be percent-encoded'],
  [{ path: 'a' }, 'Cannot request "a": the path does not start with a slash'],
  [{ headers: { authorization: 'Bearer secret\n' } }, 'Invalid character in header content ["authorization"]'],
  [{ headers: { 'impersonate-group': ['a', '☃'] } }, 'Invalid character in header content ["impersonate-group"]'],
  [{ headers: { 'a b': 'c' } }, 'Header name must be a valid HTTP token ["a b"]'],
])('the invalid request %j fails, and leaves its connection to the next', async (invalid, message) => {
  await transport.close();
  const { port } = server.address() as AddressInfo;
  transport = undiciTransport({ server: `http://127.0.0.1:${port}`, connectionsMax: 2 });
  const fail = () => transport.request({ method: 'GET', path: '/', ...invalid }).catch((error) => error);
  const failures = [await fail(), await fail()];
  expect((await transport.request({ method: 'GET', path: '/' })).status).toBe(200);
  expect(failures).toMatchObject([{ message }, { message }]);
});

test('after closeIdleConnections a request has a new connection, and one in flight still ends', async () => {
  const ports = [];
  const note = ({ socket }) => ports.push(socket.remotePort);
  server.on('request', note);
  const get = async (meanwhile = () => {}) => {
    const response = await transport.request({ method: 'GET', path: '/logs' });
    meanwhile();
    finish();
    return String(await readBody(response));
  };
  expect(await get(() => transport.closeIdleConnections())).toBe('{"metadata":{}}');
  await get();
  server.off('request', note);
  expect(new Set(ports).size).toBe(2);
});
