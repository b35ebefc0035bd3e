import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { Agent, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import type { Pod, Status } from '@wherry/api';
import type { Access } from '@wherry/client';
import { createMetrics, Health, seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock, type TestAuthority, type TestPair, testAuthority } from '@wherry/daemon/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { ExecOptions, LogOptions, Session } from '../runtime/runtime.ts';
import { nodeStats } from '../stats/node-stats.ts';
import { SpdyTestClient, webSocketMessages } from '../testing/spdy-client.ts';
import { kubeletAccess } from './authorize.ts';
import { KubeletServer, type KubeletServerOptions } from './kubelet-server.ts';
import { serveReadOnly } from './read-only-server.ts';

/** Echoes its input, in capitals on standard error, and exits with its last argument. As `head` it exits after one message. */
class EchoRuntime extends HollowRuntime {
  lastLogs: LogOptions | undefined;
  readonly sizes: string[] = [];

  override openExec(_containerId: string, options?: ExecOptions): Promise<Session> {
    const stdin = new PassThrough();
    const stdout = new PassThrough();
    const stderr = new PassThrough();
    stdin.on('data', (chunk: Buffer) => {
      stdout.write(chunk);
      stderr.write(chunk.toString().toUpperCase());
      if (options?.command[0] === 'head') {
        stdin.end();
      }
    });
    stdin.on('end', () => {
      stdout.end();
      stderr.end();
    });
    const exitCode = Number(options?.command.at(-1));
    const resize = (columns: number, rows: number) => Promise.resolve(void this.sizes.push(`${columns}x${rows}`));
    return Promise.resolve({
      stdin,
      stdout,
      stderr,
      resize,
      exitCode: () => Promise.resolve(exitCode),
      close: () => stdin.end(),
    });
  }

  override logs(containerId: string, options?: LogOptions): Promise<Readable> {
    this.lastLogs = options;
    return Promise.resolve(Readable.from(['log ', 'of ', containerId, '\n'].map((part) => Buffer.from(part))));
  }
}

const runtime = new EchoRuntime({ clock: stallFreeClock, random: seededRandom(1) });
const pod: Pod = {
  metadata: { name: 'web', namespace: 'default', uid: 'u' },
  spec: {
    containers: [
      { name: 'c', image: 'x:1' },
      { name: 'late', image: 'x:1' },
    ],
  },
  status: {
    phase: 'Running',
    containerStatuses: [
      {
        name: 'late',
        image: '',
        imageID: '',
        ready: false,
        restartCount: 0,
        state: { waiting: { reason: 'ImagePullBackOff' } },
      },
    ],
  },
};
const container = (id: string, attempt: number, phase: 'running' | 'exited') => ({
  id,
  podUid: 'u',
  name: 'c',
  attempt,
  specHash: '',
  phase,
  createdAtMs: 1,
  image: '',
  imageId: '',
  sandboxId: 's',
  graceSeconds: 1,
});
const runtimePod: RuntimePod = {
  uid: 'u',
  name: 'web',
  namespace: 'default',
  sandboxes: [
    { id: 's', podUid: 'u', attempt: 0, ready: true, createdAtMs: 1, hostNetwork: false, ips: ['127.0.0.1'] },
  ],
  containers: [container('second', 1, 'running'), container('first', 0, 'exited')],
};

const directory: PodDirectory = {
  find: (namespace, name) => (namespace === 'default' && name === 'web' ? pod : undefined),
  list: () => [pod],
  runtimePod: () => runtimePod,
};
const nowhere = {
  ips: [],
  architecture: '',
  labels: {},
  taints: [],
  ephemeralStorageBytes: 0,
  podsMax: 1,
  kubeletPort: 1,
};
const description = { name: 'n1', cpuMillis: 1000, memoryBytes: 1000, ...nowhere };

/** Knows one token, which may read metrics and health. The API server and superusers may do everything. */
const access: Access = {
  async authenticate(token) {
    if (token === 'unreviewed') {
      throw new Error('connect ECONNREFUSED');
    }
    if (token === 'outage' || token === 'bug') {
      return { name: token, groups: [] };
    }
    return token === 'scrape' ? { name: 'scraper', groups: [] } : undefined;
  },
  permit: ({ name, groups }, { resourceAttributes }) => {
    if (name === 'outage') {
      throw new Error('connect ECONNREFUSED');
    }
    if (name === 'bug') {
      throw new TypeError('undefined is not a function');
    }
    const isAllowed =
      name === 'kube-apiserver-kubelet-client' ||
      groups.includes('system:masters') ||
      (name === 'scraper' && ['metrics', 'healthz', 'configz'].includes(resourceAttributes?.subresource ?? ''));
    return Promise.resolve(isAllowed ? { allowed: true } : { allowed: false, reason: '' });
  },
};

const logger = { ...silentLogger, debug: vi.fn(), warn: vi.fn(), error: vi.fn() };
beforeEach(() => vi.clearAllMocks());

let authority: TestAuthority;
let clientCa: string;
let caller: TestPair;
let server: KubeletServer;
let serverOptions: KubeletServerOptions;
let port: number;
let logFolder: string;

interface Answer {
  readonly status: number;
  readonly body: string;
}

function get(path: string, pair: TestPair = caller, headers: Record<string, string> = {}): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port, path, headers, ca: authority.cert, agent: false, ...pair };
    const sent = request(options, (response) => {
      let body = '';
      response.on('data', (chunk) => (body += chunk));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body }));
    });
    sent.on('error', reject);
    sent.end();
  });
}

interface Received {
  readonly channels: Map<number, string>;
  readonly protocol: string;
}

/** Opens a WebSocket, sends messages and gathers what comes back by channel until the server closes. */
function exchange(
  path: string,
  protocols: readonly string[],
  messages: readonly Buffer[],
  isText = false,
): Promise<Received> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(`wss://127.0.0.1:${port}${path}`, [...protocols], { ca: authority.cert, ...caller });
    const channels = new Map<number, string>();
    socket.on('open', () => {
      for (const one of messages) {
        socket.send(one);
      }
    });
    socket.on('message', (data: Buffer) => {
      const channel = (data[0] ?? -1) - (isText ? 0x30 : 0);
      const payload = isText ? Buffer.from(data.toString('latin1', 1), 'base64') : data.subarray(1);
      channels.set(channel, (channels.get(channel) ?? '') + payload.toString('latin1'));
      // A port-forward never ends by itself, so close it once the echo has arrived.
      if (protocols[0] === 'portforward.k8s.io' && channels.get(0)?.endsWith('ping') === true) {
        socket.close();
      }
    });
    socket.on('close', () => resolve({ channels, protocol: socket.protocol }));
    socket.on('unexpected-response', (_request, response) => reject(new Error(`status ${response.statusCode}`)));
    socket.on('error', reject);
  });
}

/** Upgrades a connection to SPDY/3.1. */
function upgradeToSpdy(path: string, protocol: string): Promise<SpdyTestClient> {
  return new Promise((resolve, reject) => {
    const headers = { connection: 'Upgrade', upgrade: 'SPDY/3.1', 'x-stream-protocol-version': protocol };
    const sent = request({ host: '127.0.0.1', port, path, method: 'POST', ca: authority.cert, headers, ...caller });
    sent.on('upgrade', (_response, socket, head) => {
      socket.unshift(head);
      resolve(new SpdyTestClient(socket));
    });
    sent.on('response', ({ statusCode }) => reject(new Error(`status ${statusCode}`)));
    sent.on('error', reject);
    sent.end();
  });
}

/**
 * SPDY inside a WebSocket. The handshake is written here because npm's clients refuse the slash in the protocol's name.
 */
function tunnelSpdy(path: string, protocol: string): Promise<SpdyTestClient> {
  return new Promise((resolve, reject) => {
    const headers = {
      connection: 'Upgrade',
      upgrade: 'websocket',
      'sec-websocket-version': '13',
      'sec-websocket-key': Buffer.alloc(16).toString('base64'),
      'sec-websocket-protocol': protocol,
    };
    const sent = request({ host: '127.0.0.1', port, path, ca: authority.cert, headers, ...caller });
    sent.on('upgrade', (response, socket, head) => {
      expect(response.headers['sec-websocket-protocol']).toBe(protocol);
      socket.unshift(head);
      resolve(new SpdyTestClient(webSocketMessages(socket)));
    });
    sent.on('error', reject);
    sent.end();
  });
}

const message = (channel: number, text: string) => Buffer.concat([Buffer.from([channel]), Buffer.from(text)]);
const closeStdin = Buffer.from([255, 0]);
const statusIn = (received: Received): Status => JSON.parse(received.channels.get(3) ?? '{}') as Status;

beforeAll(async () => {
  logFolder = await mkdtemp(join(tmpdir(), 'wherry-logs-'));
  await mkdir(join(logFolder, 'pods'));
  await writeFile(join(logFolder, 'a#b.log'), 'something happened\n');
  await writeFile(join(logFolder, 'pods', 'one.log'), '');
  authority = await testAuthority();
  clientCa = authority.cert;
  caller = await authority.issue('kube-apiserver-kubelet-client');
  port = await freePort();
  serverOptions = {
    address: '127.0.0.1',
    port,
    tls: { ...(await authority.issue('n1')), clientCa: () => clientCa },
    servedAt: () => ({
      nodeName: 'n1',
      directory,
      runtime,
      configuration: { maxPods: 1 },
      logFolder,
      stats: nodeStats({
        description,
        directory,
        runtime,
        clock: stallFreeClock,
        logger,
        probes: () => [],
        place: undefined,
      }),
      isHollow: false,
    }),
    access,
    health: new Health(),
    metrics: createMetrics(),
    clock: stallFreeClock,
    logger,
  };
  server = new KubeletServer(serverOptions);
  await server.listen();
});

afterAll(async () => {
  await server.close();
  await rm(logFolder, { recursive: true });
});

function listen(target: Server): Promise<number> {
  return new Promise((resolve) => target.listen(0, '127.0.0.1', () => resolve((target.address() as AddressInfo).port)));
}

async function freePort(): Promise<number> {
  const probe = createServer();
  const found = await listen(probe);
  await new Promise((resolve) => probe.close(resolve));
  return found;
}

it.each([
  ['GET', '/pods', 200],
  ['GET', '/metrics', 200],
  ['GET', '/healthz', 200],
  ['DELETE', '/pods', 405],
  ['GET', '/configz', 404],
  ['GET', '/metrics/../containerLogs/default/web/c', 404],
])('the read-only port answers %s %s with %i', async (method, path, status) => {
  const readOnly = await serveReadOnly(serverOptions, '127.0.0.1', 0);
  onTestFinished(readOnly.close);
  expect((await fetch(`http://127.0.0.1:${readOnly.port}${path}`, { method })).status).toBe(status);
});

it.each([
  ['Webhook', {}, 403],
  ['AlwaysAllow', {}, 200],
  ['AlwaysAllow', { authorization: 'Bearer wrong' }, 401],
])('with --anonymous-auth and %s, a request with the headers %j gets %i', async (mode, headers, status) => {
  const flags = { 'anonymous-auth': true, 'authorization-mode': mode, 'authentication-token-webhook': true };
  const refusing = { create: async () => ({ status: { allowed: false, authenticated: false } }) };
  const own = { port: await freePort(), access: kubeletAccess(refusing, stallFreeClock, flags), allowsAnonymous: true };
  const open = new KubeletServer({ ...serverOptions, ...own });
  await open.listen();
  onTestFinished(() => open.close());
  expect((await get('/pods', { port: own.port }, headers)).status).toBe(status);
});

describe('KubeletServer', () => {
  it.each([
    ['an open connection', true],
    ['a resumed session', false],
  ])('stops trusting a removed CA in %s', async (_, keepAlive) => {
    const agent = new Agent({ keepAlive, ca: authority.cert, ...caller });
    onTestFinished(() => {
      agent.destroy();
      clientCa = authority.cert;
    });
    const ask = () =>
      new Promise((resolve, reject) => {
        const sent = request({ host: '127.0.0.1', port, path: '/pods', agent }, (response) => {
          const isReused = sent.reusedSocket || (response.socket as TLSSocket).isSessionReused();
          response.resume().on('end', () => setImmediate(resolve, { status: response.statusCode, isReused }));
        });
        sent.on('error', reject).end();
      });
    expect(await ask()).toEqual({ status: 200, isReused: false });
    clientCa = (await testAuthority()).cert;
    expect(await ask()).toEqual({ status: 401, isReused: true });
  });

  it('rejects anonymous callers, and authorizes those with a certificate', async () => {
    expect(await get('/pods', { cert: '', key: '' })).toEqual({ status: 401, body: 'Unauthorized' });
    expect(
      (
        await get(
          '/pods',
          await authority
            .issue('kube-apiserver-kubelet-client')
            .then(async () => (await testAuthority()).issue('kube-apiserver-kubelet-client')),
        )
      ).status,
    ).toBe(401);
    const refused = await get('/pods', await authority.issue('someone', 'system:nodes'));
    expect(refused).toEqual({
      status: 403,
      body: 'Forbidden (user=someone, verb=get, resource=nodes, subresource(s)=[pods proxy])',
    });
    expect((await get('/pods', await authority.issue('admin', 'system:masters'))).status).toBe(200);
  });

  it('delegates the authorization of bearer tokens to the API server', async () => {
    const as = (token: string, path: string) => get(path, { cert: '', key: '' }, { authorization: `Bearer ${token}` });
    expect((await as('scrape', '/metrics/resource')).status).toBe(200);
    expect((await as('scrape', '/healthz')).status).toBe(200);
    expect(await as('scrape', '/configz')).toMatchObject({ body: '{"kubeletconfig":{"maxPods":1}}' });
    expect(await as('scrape', '/pods')).toMatchObject({ status: 403 });
    expect(await as('scrape', '/constructor')).toMatchObject({ status: 403 });
    expect(await as('scrape', '/metrics/../pods')).toMatchObject({ status: 403 });
    expect(await as('scrape', '/metrics/%2e%2e/containerLogs/default/web/c')).toMatchObject({ status: 403 });
    expect(await as('made up', '/metrics')).toMatchObject({ status: 401 });
  });

  it.each([
    ['POST', 'web/c', 501, 'checkpointing of default/web/c failed (Wherry lacks the feature ContainerCheckpoint)'],
    ['POST', 'web/other', 404, 'container not found'],
    ['GET', 'web/c', 405, 'Method Not Allowed'],
  ])('answers %s /checkpoint for %s with %i', async (method, target, status, words) => {
    const answer = await get(`/checkpoint/default/${target}`, { ...caller, method });
    expect(answer).toEqual({ status, body: expect.stringContaining(words) });
  });

  it('serves health, pods and metrics', async () => {
    expect(await get('/healthz')).toEqual({ status: 200, body: 'ok' });
    expect(JSON.parse((await get('/pods')).body)).toMatchObject({
      kind: 'PodList',
      items: [{ metadata: { name: 'web' } }],
    });
    expect((await get('/metrics')).status).toBe(200);
    expect((await get('/nonsense')).status).toBe(404);
    const ended = { ...runtimePod, sandboxes: [], containers: [container('first', 0, 'exited')] };
    vi.spyOn(runtime, 'list').mockResolvedValueOnce([runtimePod, ended]);
    expect(JSON.parse((await get('/runningpods/')).body)).toMatchObject({
      kind: 'PodList',
      items: [{ metadata: { name: 'web' }, spec: { containers: [{ name: 'c' }] } }],
    });
    expect(JSON.parse((await get('/stats/summary')).body)).toMatchObject({
      node: { nodeName: 'n1' },
      pods: [{ podRef: { name: 'web' } }],
    });
  });

  it('serves the logs of the current and the previous run', async () => {
    expect((await get('/containerLogs/default/web/c?tailLines=3&timestamps=true&sinceSeconds=60')).body).toBe(
      'log of second\n',
    );
    expect(runtime.lastLogs).toMatchObject({ tailLines: 3, timestamps: true, follow: false });
    expect((await get('/containerLogs/default/web/c?previous=true')).body).toBe('log of first\n');
    for (const [bytes, text] of [
      [1, 'l'],
      [5, 'log o'],
      [99, 'log of second\n'],
    ] as const) {
      expect((await get(`/containerLogs/default/web/c?limitBytes=${bytes}`)).body).toBe(text);
    }
  });

  it("serves the host's own logs, and no files outside them", async () => {
    const listed = (await get('/logs/')).body;
    expect(listed).toContain('<pre>\n<a href="a%23b.log">a#b.log</a>\n<a href="pods/">pods/</a>\n</pre>');
    expect((await get('/logs/a%23b.log')).body).toBe('something happened\n');
    expect((await get('/logs/pods/')).body).toContain('one.log');
    for (const path of ['/logs/gone', '/logs/gone/', '/logs/%2e%2e/%2e%2e/%2e%2e/etc/passwd']) {
      expect((await get(path)).status).toBeGreaterThanOrEqual(400);
    }
    expect((await get('/logs/..%2f..%2f/')).body).toBe(listed);
    expect((await get('/%6Cogs/..%2f..%2f/')).body).toBe(listed);
  });

  it.each([
    ['/containerLogs/default/web/c?tailLines=x', 400, 'invalid tailLines: "x"'],
    ['/containerLogs/default/gone/c', 404, 'pod "gone" not found'],
    ['/containerLogs/default/web/gone', 404, 'container not found ("gone")'],
    [
      '/containerLogs/default/web/late',
      400,
      'container "late" in pod "web" is waiting to start: trying and failing to pull image',
    ],
    ['/exec/default/web/c?command=x', 400, 'needs a WebSocket upgrade'],
  ])('refuses %s', async (path, status, words) => {
    const answer = await get(path);
    expect(answer.status).toBe(status);
    expect(answer.body).toContain(words);
  });

  it.each(['v5.channel.k8s.io', 'v4.channel.k8s.io'])('runs a command over %s', async (protocol) => {
    const path = '/exec/default/web/c?command=cat&command=0&input=1&output=1&error=1';
    // Closing stdin belongs to v5; a server that takes it in v4 too does no harm.
    const received = await exchange(path, [protocol], [message(0, 'hello'), closeStdin]);
    expect(received.protocol).toBe(protocol);
    expect([received.channels.get(1), received.channels.get(2)]).toEqual(['hello', 'HELLO']);
    expect(statusIn(received)).toEqual({ metadata: {}, status: 'Success' });
  });

  it.each([
    ['channel.k8s.io', 'command terminated with non-zero exit code: exit code 3'],
    ['', 'command terminated with non-zero exit code: exit code 3'],
    ['v4.base64.channel.k8s.io', undefined],
    ['base64.channel.k8s.io', 'command terminated with non-zero exit code: exit code 3'],
  ])('supports the older protocol "%s"', async (protocol, words) => {
    const isText = protocol.includes('base64');
    const stdin = isText ? Buffer.from(`0${Buffer.from('hello').toString('base64')}`) : message(0, 'hello');
    const path = '/exec/default/web/c?command=head&command=3&input=1&output=1';
    const received = await exchange(path, protocol === '' ? [] : [protocol], [stdin], isText);
    expect(received.protocol).toBe(protocol);
    expect(received.channels.get(1)).toBe('hello');
    if (words === undefined) {
      expect(statusIn(received)).toMatchObject({ reason: 'NonZeroExitCode' });
    } else {
      expect(received.channels.get(3)).toBe(words);
    }
  });

  it('reports the exit code of a failed command', async () => {
    const received = await exchange(
      '/exec/default/web/c?command=false&command=3&input=1&output=1',
      ['v5.channel.k8s.io'],
      [closeStdin],
    );
    expect(statusIn(received)).toMatchObject({
      status: 'Failure',
      reason: 'NonZeroExitCode',
      details: { causes: [{ reason: 'ExitCode', message: '3' }] },
    });
    expect(received.channels.has(2)).toBe(false);
  });

  it('passes the size of the terminal on', async () => {
    const resize = message(4, JSON.stringify({ Width: 120, Height: 40 }));
    await exchange(
      '/exec/default/web/c?command=sh&command=0&input=1&output=1&tty=1',
      ['v5.channel.k8s.io'],
      [resize, closeStdin],
    );
    expect(runtime.sizes).toEqual(['120x40']);
  });

  it('refuses an unknown protocol and a missing container before the upgrade', async () => {
    await expect(exchange('/exec/default/web/c?command=x', ['v1.unknown'], [])).rejects.toThrow('status 400');
    await expect(exchange('/exec/default/web/late?command=x', ['v5.channel.k8s.io'], [])).rejects.toThrow('status 404');
    await expect(exchange('/portForward/default/web', ['portforward.k8s.io'], [])).rejects.toThrow('status 400');
  });

  it('runs a command over SPDY, a stream each', async () => {
    const path = '/exec/default/web/c?command=cat&command=4&input=1&output=1&error=1';
    const client = await upgradeToSpdy(path, 'v4.channel.k8s.io');
    const streams = new Map<string, number>();
    for (const streamtype of ['error', 'stdin', 'stdout', 'stderr']) {
      streams.set(streamtype, await client.open({ streamtype }));
    }
    const of = (name: string): number => streams.get(name) ?? 0;
    client.send(of('stdin'), 'hello', true);
    expect(await client.received(of('stdout'))).toEqual({ text: 'hello', reset: false });
    expect(await client.received(of('stderr'))).toEqual({ text: 'HELLO', reset: false });
    expect(JSON.parse((await client.received(of('error'))).text)).toMatchObject({ reason: 'NonZeroExitCode' });
  });

  it('passes on the terminal size over SPDY, and rejects unexpected streams', async () => {
    runtime.sizes.length = 0;
    const path = '/exec/default/web/c?command=sh&command=0&input=1&output=1&tty=1';
    const client = await upgradeToSpdy(path, 'v4.channel.k8s.io');
    expect(await client.received(await client.open({ streamtype: 'stderr' }))).toEqual({ text: '', reset: true });
    await client.open({ streamtype: 'error' });
    const stdin = await client.open({ streamtype: 'stdin' });
    const stdout = await client.open({ streamtype: 'stdout' });
    const resize = await client.open({ streamtype: 'resize' });
    client.send(resize, '{"Width":80,"Height":24}\n{"Width":90,"Height":25}\n');
    client.send(stdin, 'x', true);
    await client.received(stdout);
    expect(runtime.sizes).toEqual(['80x24', '90x25']);
  });

  it('refuses an unknown SPDY protocol', async () => {
    await expect(upgradeToSpdy('/exec/default/web/c?command=x', 'v1.unknown')).rejects.toThrow('status 403');
    await expect(upgradeToSpdy('/portForward/default/web', 'v4.channel.k8s.io')).rejects.toThrow('status 403');
  });

  it.each([
    ['SPDY', () => upgradeToSpdy('/portForward/default/web', 'portforward.k8s.io')],
    ['SPDY inside a WebSocket', () => tunnelSpdy('/portForward/default/web', 'SPDY/3.1+portforward.k8s.io')],
  ])('forwards concurrent connections over %s, and reports a closed port', async (_way, connect) => {
    const echo = createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket));
    const echoPort = String(await listen(echo));
    const client = await connect();
    const pair = async (requestid: string) => {
      const error = await client.open({ streamtype: 'error', port: echoPort, requestid });
      client.send(error, '', true);
      return { error, data: await client.open({ streamtype: 'data', port: echoPort, requestid }) };
    };
    const one = await pair('0');
    const other = await pair('1');
    client.send(one.data, 'to one', true);
    client.send(other.data, 'to other', true);
    expect((await client.received(other.data)).text).toBe('to other');
    expect((await client.received(one.data)).text).toBe('to one');
    expect(await client.received(one.error)).toEqual({ text: '', reset: false });
    await new Promise((resolve) => echo.close(resolve));
    const refused = await pair('2');
    expect((await client.received(refused.error)).text).toContain(
      `error forwarding port ${echoPort} to pod web, uid u: connect ECONNREFUSED`,
    );
    client.leave();
  });

  it.each([
    ['SPDY', () => upgradeToSpdy('/portForward/default/web', 'portforward.k8s.io')],
    ['SPDY inside a WebSocket', () => tunnelSpdy('/portForward/default/web', 'SPDY/3.1+portforward.k8s.io')],
  ])('logs no error when a client breaks its connection over %s', async (_way, connect) => {
    (await connect()).sendBytes(Buffer.alloc(16, 0xff));
    await expect.poll(() => logger.debug).toHaveBeenCalledWith(expect.anything(), 'a SPDY connection broke');
    expect(logger.error).not.toHaveBeenCalled();
  });

  it('logs why it refuses a certificate or a token', async () => {
    await get('/pods', await (await testAuthority()).issue('kube-apiserver-kubelet-client'));
    await get('/pods', { cert: '', key: '' }, { authorization: 'Bearer unknown' });
    expect(logger.warn.mock.calls.slice(-2).map(([{ err }]) => err.message)).toEqual([
      expect.stringContaining('x509: certificate signed by unknown authority'),
      'invalid bearer token',
    ]);
  });

  it('answers with 401 when a token cannot be reviewed, and logs why', async () => {
    const answer = await get('/metrics', { cert: '', key: '' }, { authorization: 'Bearer unreviewed' });
    expect(answer).toMatchObject({ status: 401, body: 'Unauthorized' });
    expect(logger.warn).toHaveBeenCalledWith(expect.anything(), 'Unable to authenticate the request due to an error');
  });

  it.each([
    ['outage', 'warn'],
    ['bug', 'error'],
  ] as const)('answers a request that fails (%s) with 500, and logs it at level %s', async (token, level) => {
    const anonymous = { cert: '', key: '' };
    expect((await get('/metrics', anonymous, { authorization: `Bearer ${token}` })).status).toBe(500);
    expect(logger[level]).toHaveBeenCalledWith(expect.anything(), 'a request failed');
  });

  it('answers a path with a broken escape with 400', async () => {
    expect((await get('/containerLogs/%zz/web/app')).status).toBe(400);
  });

  // Only Linux has 127.0.0.2 on its loopback interface.
  it.runIf(process.platform === 'linux').each([
    ['of the pod network', false],
    ['of the host network', true],
  ])('keeps the API server’s tunnel from the loopback of a pod %s', async (_network, hostNetwork) => {
    const echo = createServer((socket) => socket.end('from loopback'));
    const echoPort = await listen(echo);
    const ip = '127.0.0.2';
    const sandboxes = [{ ...runtimePod.sandboxes[0], ips: [ip], pid: process.pid }];
    vi.spyOn(directory, 'find').mockReturnValueOnce({ ...pod, spec: { hostNetwork }, status: { podIPs: [{ ip }] } });
    vi.spyOn(directory, 'runtimePod').mockReturnValueOnce({ ...runtimePod, sandboxes });
    const path = `/portForward/default/web?port=${echoPort}&podAddressOnly=true`;
    const { channels } = await exchange(path, ['v4.channel.k8s.io'], []);
    await new Promise((resolve) => echo.close(resolve));
    expect(channels.get(1)).toContain(`${ip}:${echoPort}`);
  });

  it('forwards a port, and reports a closed one', async () => {
    const echo = createServer((socket) => socket.pipe(socket));
    const echoPort = await listen(echo);
    const received = await exchange(
      `/portForward/default/web?port=${echoPort}`,
      ['portforward.k8s.io'],
      [message(0, 'ping')],
    );
    const header = Buffer.from([echoPort & 0xff, echoPort >> 8]).toString('latin1');
    expect(received.channels.get(0)).toBe(`${header}ping`);
    await new Promise((resolve) => echo.close(resolve));
    const refused = await exchange(`/portForward/default/web?port=${echoPort}`, ['v4.channel.k8s.io'], []);
    expect(refused.channels.get(1)).toContain(`error forwarding port ${echoPort} to pod`);
  });
});
