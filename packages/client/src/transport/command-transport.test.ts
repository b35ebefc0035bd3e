import { once } from 'node:events';
import { createServer } from 'node:https';
import { expect, onTestFinished, test } from 'vitest';
import { selfSigned } from '../testing/self-signed.ts';
import { commandTransport } from './command-transport.ts';
import { readBody } from './transport.ts';

const pair = await selfSigned();

async function serve(handle, connection = {}) {
  const server = createServer(pair, handle);
  const seen = { connections: 0 };
  server.on('connection', () => seen.connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const transport = commandTransport({
    server: `https://127.0.0.1:${server.address().port}/prefix`,
    ca: pair.cert,
    ...connection,
  });
  onTestFinished(async () => {
    await transport.close();
    server.close();
    server.closeAllConnections();
  });
  const get = (path, signal) => transport.request({ method: 'GET', path, whole: true, signal });
  return { transport, get, seen };
}

test('the first GETs share a connection, and other requests carry the same path and headers', async () => {
  const echo = ({ url, headersDistinct }, response) =>
    response.end(`${url} ${headersDistinct.authorization} ${headersDistinct.group.length}`);
  const { transport, get, seen } = await serve(echo, { token: 't', headers: { group: ['a', 'b'] } });
  const responses = await Promise.all([get('/api'), get('/apis')]);
  expect(seen.connections).toBe(1);
  responses.push(await transport.request({ method: 'POST', path: '/new', body: '{}' }));
  const texts = (await Promise.all(responses.map(readBody))).map(String);
  expect(texts).toEqual(['/prefix/api Bearer t 2', '/prefix/apis Bearer t 2', '/prefix/new Bearer t 2']);
});

test('a server that is not trusted gets no request', async () => {
  const requests = [];
  const { get } = await serve(({ url }) => requests.push(url), { tlsServerName: 'other.test' });
  await expect(get('/api')).rejects.toThrow('tls: failed to verify certificate');
  expect(requests).toEqual([]);
});

test("an abort rejects with the signal's reason, and a body that is cut off is an error", async () => {
  const stop = new AbortController();
  const { get } = await serve(({ url }, response) => {
    if (url.endsWith('/hangs')) {
      stop.abort('enough');
    } else {
      response.write('half', () => response.destroy());
    }
  });
  await expect(get('/hangs', stop.signal)).rejects.toBe('enough');
  await expect(get('/cut')).rejects.toMatchObject({ code: 'ECONNRESET' });
});
