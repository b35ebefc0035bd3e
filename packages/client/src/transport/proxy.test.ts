import { once } from 'node:events';
import { createServer, get as httpGet } from 'node:http';
import { createSecureServer } from 'node:http2';
import { get as httpsGet } from 'node:https';
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MockProxy } from '../testing/mock-proxy.ts';
import { selfSigned } from '../testing/self-signed.ts';
import { commandTransport } from './command-transport.ts';
import { httpAgent } from './http-agent.ts';
import { readBody } from './transport.ts';
import type { ServerConnection } from './undici-transport.ts';

const pair = await selfSigned();

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** The server's name is known only to the proxy. */
async function start(proxyScheme: string, serverScheme = 'https') {
  const answer = ({ httpVersion, url, headers }, response) =>
    response.end(`${httpVersion} ${url} ${headers['proxy-authorization'] ?? 'no login'}`);
  const server = serverScheme === 'https' ? createSecureServer({ ...pair, allowHTTP1: true }) : createServer();
  const target = `api.test:${await listen(server.on('request', answer))}`;
  const proxy = new MockProxy(proxyScheme === 'https' ? pair : undefined);
  const proxyUrl = `${proxyScheme}://ann:p%40ss@${await proxy.listen()}`;
  onTestFinished(() => proxy.close());
  const connection = { server: `${serverScheme}://${target}`, ca: pair.cert, tlsServerName: '127.0.0.1', proxyUrl };
  return { proxy, target, connection };
}

async function get(connection: ServerConnection, options = {}): Promise<string> {
  const transport = commandTransport(connection);
  onTestFinished(() => transport.close());
  return String(await readBody(await transport.request({ method: 'GET', path: '/a', ...options })));
}

async function getByAgent(connection: ServerConnection): Promise<string> {
  const send = connection.server.startsWith('https:') ? httpsGet : httpGet;
  const [response] = await once(send(`${connection.server}/a`, { agent: httpAgent(connection) }), 'response');
  return text(response);
}

describe.each([
  ['http', 'CONNECT', '403 Forbidden'],
  ['https', 'CONNECT', '403 Forbidden'],
  ['socks5', 'SOCKS', 'Socks5 proxy rejected connection - NotAllowed'],
])('a proxy with the scheme %s', (scheme, method, refusal) => {
  it('carries requests, watches and upgrades, and alone gets its login', async () => {
    const { proxy, target, connection } = await start(scheme);
    expect(await get(connection, { whole: true })).toBe('1.1 /a no login');
    expect(await get(connection, { multiplexed: true })).toBe('2.0 /a no login');
    expect(await getByAgent(connection)).toBe('1.1 /a no login');
    expect(proxy.requests).toEqual(Array(3).fill(`${method} ${target} as ann:p@ss`));
  });

  it('is named when it refuses, without its login', async () => {
    const { proxy, connection } = await start(scheme);
    proxy.refuses = true;
    const problem = new RegExp(`^proxyconnect tcp 127.0.0.1:\\d+: ${refusal}$`);
    await expect(get(connection)).rejects.toThrow(problem);
    await expect(get(connection, { multiplexed: true })).rejects.toThrow(problem);
    await expect(getByAgent(connection)).rejects.toThrow(problem);
  });

  it('is reported when it closes the connection', async () => {
    const port = await listen(createTcpServer((socket) => socket.once('data', () => socket.end())));
    const connection = { server: 'https://api.test', proxyUrl: `${scheme}://127.0.0.1:${port}` };
    await expect(get(connection)).rejects.toMatchObject({
      code: 'ECONNRESET',
      message: expect.stringMatching(/^proxyconnect/),
    });
  });
});

it('verifies the server behind a proxy by its own name', async () => {
  const { connection } = await start('http');
  const { tlsServerName: _, ...byName } = connection;
  const problem = /failed to verify certificate.*api\.test/;
  await expect(get(byName)).rejects.toThrow(problem);
  await expect(get(byName, { multiplexed: true })).rejects.toThrow(problem);
  await expect(getByAgent(byName)).rejects.toThrow(problem);
});

it('gives an HTTP proxy the whole URL of a server without TLS', async () => {
  const { proxy, target, connection } = await start('http', 'http');
  expect(await get(connection)).toContain(`1.1 http://${target}/a`);
  expect(await getByAgent(connection)).toBe('1.1 /a no login');
  expect(proxy.requests).toEqual([`GET http://${target} as ann:p@ss`, `CONNECT ${target} as ann:p@ss`]);
});

it('refuses a password that is too long for SOCKS', async () => {
  const { connection } = await start('socks5');
  const proxyUrl = connection.proxyUrl.replace('p%40ss', 'p'.repeat(256));
  await expect(get({ ...connection, proxyUrl })).rejects.toThrow('a name or password has more than 255 bytes');
});

it('reaches a server without TLS through SOCKS', async () => {
  const { connection } = await start('socks5', 'http');
  expect(await get(connection)).toBe('1.1 /a no login');
  expect(await getByAgent(connection)).toBe('1.1 /a no login');
});
