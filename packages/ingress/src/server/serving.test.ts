import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, request, type Server } from 'node:http';
import { type AddressInfo, connect, Socket } from 'node:net';
import { createMetrics, seededRandom, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { openConnections } from '../forward/connections.ts';
import type { Destination } from '../routing/endpoints.ts';
import { restrictionOf } from '../routing/restrictions.ts';
import { planRoutes } from '../routing/routing-table.ts';
import { Listeners } from './listeners.ts';
import { createRequestMetrics } from './request-metrics.ts';
import { RequestRouter } from './request-router.ts';

let backends: Server[];
let connections: ReturnType<typeof openConnections>;
let listeners: Listeners;
let destination: Destination;
let clock: VirtualClock;
const metrics = createMetrics();
const IDLE_MS_MAX = 3_600_000;

beforeEach(async ({ task }) => {
  backends = [];
  clock = new VirtualClock();
  // Short only in the test that waits for this timeout, because any response may be slow on a busy machine.
  connections = openConnections(task.name === 'no answer' ? 300 : 60_000);
  const limits = { requestMs: 300, attemptMs: Number.POSITIVE_INFINITY };
  const handling = {
    redirect: undefined,
    path: undefined,
    requestHeaders: undefined,
    responseHeaders: undefined,
    limits,
  };
  const backend = { namespace: 'ns', service: 's', port: 80, ingress: 'ns/limited' };
  const target = { shares: [{ weight: 1, backend }], handling };
  const routes = [{ path: '', isExact: false, conditions: undefined, target }];
  const limited = { host: 'limited.test', api: 'gateway', routes, fallback: undefined, age: '' } as const;
  const ingress = {
    metadata: { name: 'a', namespace: 'ns' },
    spec: {
      rules: [
        {
          host: 'a.test',
          http: {
            paths: [{ pathType: 'Prefix', path: '/', backend: { service: { name: 's', port: { number: 80 } } } }],
          },
        },
      ],
    },
  };
  const guarded = {
    metadata: { name: 'b', namespace: 'ns', annotations: { 'nginx.ingress.kubernetes.io/auth-type': 'basic' } },
    spec: { rules: ingress.spec.rules.map((rule) => ({ ...rule, host: 'guarded.test' })) },
  };
  const table = planRoutes([ingress, guarded], [limited], restrictionOf);
  const router = new RequestRouter({
    table: () => table,
    destinationOf: () => destination,
    connections,
    clock,
    random: seededRandom(1),
    logger: silentLogger,
    metrics: createRequestMetrics(metrics, () => listeners.connections),
    accessLog: false,
  });
  const certificateFor = () => undefined;
  listeners = new Listeners({
    addresses: ['127.0.0.1'],
    httpPort: 0,
    httpsPort: 0,
    connectionsMax: 1_000,
    certificateFor,
    unnamedCertificate: () => undefined,
    router,
    clock: systemClock,
    idleMsMax: IDLE_MS_MAX,
  });
  await listeners.listen();
});
afterEach(async () => {
  await connections.destroy();
  await listeners.close(0);
  for (const server of backends) {
    server.closeAllConnections();
    server.close();
  }
  metrics.registry.clear();
});

async function backend(listener: RequestListener): Promise<string> {
  const server = createServer({ keepAliveTimeout: 0, maxHeaderSize: 1 << 20 }, listener).listen(0, '127.0.0.1');
  server.maxHeadersCount = 0;
  backends.push(server);
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function ask(path: string, options: { host?: string; method?: string; body?: string; headers?: object } = {}) {
  const { host = 'a.test', method = 'GET', body, headers = {} } = options;
  const outgoing = request({
    port: listeners.ports[0],
    host: '127.0.0.1',
    path,
    method,
    headers: { host, ...headers },
  });
  outgoing.end(body);
  const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
  let text = '';
  for await (const chunk of response) {
    text += String(chunk);
  }
  return { status: response.statusCode, headers: response.headers, text };
}

const closedPort = async () => {
  const origin = await backend(() => undefined);
  await new Promise((done) => backends.pop()?.close(done));
  return origin;
};

describe('requests', () => {
  it('arrive intact with the client’s address, and responses return intact', async () => {
    const origin = await backend(async (incoming, response) => {
      let body = '';
      for await (const chunk of incoming) {
        body += String(chunk);
      }
      response.writeHead(201, { 'set-cookie': ['a=1', 'b=2'], 'x-from': 'backend' });
      response.end(JSON.stringify({ body, url: incoming.url, headers: incoming.headers }));
    });
    destination = { kind: 'endpoints', origins: [origin] };
    const headers = { 'x-forwarded-for': '6.6.6.6', connection: 'x-secret, close', 'x-secret': '1' };
    const answer = await ask('/p%20q?x=1', { method: 'POST', body: 'hello', headers });
    const seen = JSON.parse(answer.text);
    expect([answer.status, answer.headers['set-cookie'], seen.body, seen.url]).toEqual([
      201,
      ['a=1', 'b=2'],
      'hello',
      '/p%20q?x=1',
    ]);
    expect(seen.headers).toMatchObject({ host: 'a.test', 'x-forwarded-for': '127.0.0.1', 'x-forwarded-proto': 'http' });
    expect(seen.headers['x-secret']).toBeUndefined();
  });

  it('go to another endpoint when one cannot be reached, bodies included', async () => {
    const origin = await backend((incoming, response) => void incoming.pipe(response));
    destination = { kind: 'endpoints', origins: [await closedPort(), origin] };
    for (let index = 0; index < 4; index++) {
      expect(await ask('/', { method: 'POST', body: 'hello' })).toMatchObject({ status: 200, text: 'hello' });
    }
  });

  it('are served normally when they offer an HTTP/2 upgrade', async () => {
    destination = { kind: 'endpoints', origins: [await backend((incoming, response) => void incoming.pipe(response))] };
    const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABk' };
    expect(await ask('/', { method: 'POST', body: 'hello', headers })).toMatchObject({ status: 200, text: 'hello' });
  });

  it.each<[string, () => Promise<Destination>, string, number]>([
    ['no Ingress', async () => ({ kind: 'unavailable', why: '' }), 'b.test', 404],
    ['no endpoint', async () => ({ kind: 'unavailable', why: 'none' }), 'a.test', 503],
    ['a closed port', async () => ({ kind: 'endpoints', origins: [await closedPort()] }), 'a.test', 502],
    ['no answer', async () => ({ kind: 'endpoints', origins: [await backend(() => undefined)] }), 'a.test', 504],
  ])('%s', async (_, make, host, status) => {
    destination = await make();
    expect((await ask('/', { host })).status).toBe(status);
  });

  it.each(['GET', 'POST'])(
    '%s gets a 504 when its route’s timeout expires before the response starts',
    async (method) => {
      const origin = await backend((incoming) => void incoming.resume());
      destination = { kind: 'endpoints', origins: [origin, origin] };
      const body = method === 'POST' ? 'hello' : undefined;
      const answer = ask('/', { host: 'limited.test', method, ...(body !== undefined && { body }) });
      await once(backends[0], 'request');
      await clock.advance(300);
      expect(await answer).toMatchObject({ status: 504 });
    },
  );

  it('a response that exceeds its route’s timeout is aborted', async () => {
    destination = { kind: 'endpoints', origins: [await backend((_, response) => void response.write('half'))] };
    const outgoing = request({ port: listeners.ports[0], host: '127.0.0.1', headers: { host: 'limited.test' } }).end();
    const [response] = await once(outgoing, 'response');
    await Promise.all([expect(response.toArray()).rejects.toThrow('aborted'), clock.advance(300)]);
  });

  it('a response that the backend aborts is aborted for the client too', async () => {
    const origin = await backend((_, response) => {
      response.writeHead(200, { 'content-length': '100' });
      response.write('half', () => response.destroy());
    });
    destination = { kind: 'endpoints', origins: [origin] };
    await expect(ask('/')).rejects.toThrow();
  });

  it('a GET is sent again if the only endpoint closes its kept connection', async () => {
    let count = 0;
    const origin = await backend(({ socket }, response) => (++count === 2 ? socket.destroy() : response.end()));
    destination = { kind: 'endpoints', origins: [origin] };
    expect([await ask('/'), await ask('/')]).toMatchObject([{ status: 200 }, { status: 200 }]);
  });

  it('a streamed response is forwarded without buffering', async () => {
    let finish = () => {};
    const origin = await backend((_, response) => {
      response.write('first');
      finish = () => void response.end('last');
    });
    destination = { kind: 'endpoints', origins: [origin] };
    const outgoing = request({ port: listeners.ports[0], host: '127.0.0.1', headers: { host: 'a.test' } }).end();
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    expect(String((await once(response, 'data'))[0])).toBe('first');
    finish();
    expect(String((await once(response, 'data'))[0])).toBe('last');
  });
});

it('a request is served beside 300 open streams to its endpoint', async () => {
  const origin = await backend(({ url }, response) => (url === '/events' ? response.write('1') : response.end('ok')));
  destination = { kind: 'endpoints', origins: [origin] };
  const options = { port: listeners.ports[0], host: '127.0.0.1', path: '/events', headers: { host: 'a.test' } };
  const streams = Array.from({ length: 300 }, () => request(options).end());
  await Promise.all(streams.map((stream) => once(stream, 'response')));
  expect(await ask('/')).toMatchObject({ status: 200, text: 'ok' });
  for (const stream of streams) {
    stream.destroy();
  }
});

describe.each([
  ['UTF-8', [Buffer.from('content-disposition: Übung-資料.pdf').toString('latin1')]],
  ['Latin-1', ['content-disposition: Übung.pdf', 'x-name: ÿ']],
  ['repeated names', ['www-authenticate: a', 'www-authenticate: b', 'etag: a', 'etag: b']],
  ['100 kB', [`cookie: ${'a'.repeat(100_000)}`]],
  ['3,000 lines', Array.from({ length: 3_000 }, (_, index) => `x-a: ${index}`)],
])('headers of %s pass unchanged', (_, lines) => {
  const upgrade = ['connection: upgrade', 'upgrade: websocket'];
  it.each([
    ['a response', Buffer.from('200 Gültig 好').toString('latin1'), ['connection: close']],
    ['an upgrade', '101 Switching Protocols', upgrade],
    ['a declined upgrade', '403 Forbidden', upgrade],
  ])('in %s', async (_, status, more) => {
    let received = '';
    const respond = ({ url, rawHeaders, socket }: IncomingMessage) => {
      received = `${url} ${rawHeaders.map((part, index) => (index % 2 === 0 ? `${part}: ` : `${part}\r\n`)).join('')}`;
      socket.end([`HTTP/1.1 ${status}`, 'content-length: 2', ...more, ...lines, '', 'ok'].join('\r\n'), 'latin1');
    };
    destination = { kind: 'endpoints', origins: [await backend(respond)] };
    const socket = connect(listeners.ports[0], '127.0.0.1');
    socket.write(['GET /a/../b HTTP/1.1', 'host: a.test', ...more, ...lines, '', ''].join('\r\n'), 'latin1');
    const answer = Buffer.concat(await socket.toArray()).toString('latin1');
    expect(received).toMatch(/^\/a\/\.\.\/b /);
    expect(received).toContain(lines.join('\r\n'));
    expect(answer).toContain(`HTTP/1.1 ${status}\r\n`);
    expect(answer).toContain(`\r\n${lines.join('\r\n')}\r\n`);
  });
});

it('after a silence a request times out, but a WebSocket stays open', async () => {
  const timers = vi.spyOn(Socket.prototype, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  const origin = await backend((incoming) => incoming.resume());
  const sockets = new WebSocketServer({ noServer: true });
  backends[0]?.on('upgrade', (incoming, socket, head) => {
    sockets.handleUpgrade(incoming, socket, head, (mergeConditions) =>
      mergeConditions.on('message', (data) => mergeConditions.send(data)),
    );
  });
  destination = { kind: 'endpoints', origins: [origin] };
  const talk = new WebSocket(`ws://127.0.0.1:${listeners.ports[0]}/`, { headers: { host: 'a.test' } });
  await once(talk, 'open');
  const upload = request({
    port: listeners.ports[0],
    host: '127.0.0.1',
    method: 'POST',
    headers: { host: 'a.test', 'content-length': 10 },
  });
  upload.write('half');
  await once(backends[0], 'request');
  // The idle timers that are running are shortened only now, so that none expires before its request is read.
  for (const socket of new Set(timers.mock.contexts)) {
    if (socket.timeout === IDLE_MS_MAX) {
      socket.setTimeout(1);
    }
  }
  await once(upload, 'error');
  talk.send('still here');
  expect(String((await once(talk, 'message'))[0])).toBe('still here');
  talk.terminate();
});

it('WebSockets are proxied, and refused ones get the backend’s response', async () => {
  const origin = await backend((_, response) => void response.writeHead(403).end());
  const sockets = new WebSocketServer({ noServer: true });
  backends[0]?.on('upgrade', (incoming, socket, head) => {
    if (incoming.url !== '/ws') {
      socket.end('HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n');
    } else {
      sockets.handleUpgrade(incoming, socket, head, (peer) => peer.on('message', (data) => peer.send(`echo ${data}`)));
    }
  });
  destination = { kind: 'endpoints', origins: [await closedPort(), origin] };
  const open = (path: string) =>
    new WebSocket(`ws://127.0.0.1:${listeners.ports[0]}${path}`, { headers: { host: 'a.test' } });
  const client = open('/ws');
  await once(client, 'open');
  client.send('hi');
  expect(String((await once(client, 'message'))[0])).toBe('echo hi');
  client.close();
  await once(client, 'close');
  const [error] = (await once(open('/no'), 'error')) as [Error];
  expect(error.message).toContain('403');

  const last = open('/ws');
  await once(last, 'open');
  await Promise.all([once(last, 'close'), listeners.close(0)]);
});

it('a backend that declines the upgrade and then aborts also aborts the client', async () => {
  const origin = await backend(() => undefined);
  backends[0]?.on('upgrade', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\nhalf', () => socket.destroy());
  });
  destination = { kind: 'endpoints', origins: [origin] };
  await expect(ask('/', { headers: { connection: 'Upgrade', upgrade: 'other' } })).rejects.toThrow();
});

it('refuses a request for an Ingress that asks for a password, and names the annotation', async () => {
  const { status, text } = await ask('/', { host: 'guarded.test' });
  expect([status, text]).toEqual([403, expect.stringContaining('nginx.ingress.kubernetes.io/auth-type')]);
});
