import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import {
  createServer as createPlainServer,
  type IncomingMessage,
  type Server as PlainServer,
  type ServerResponse,
} from 'node:http';
import { type ClientHttp2Session, connect } from 'node:http2';
import { createServer, request, type Server } from 'node:https';
import { connect as connectPlain } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { gzipSync } from 'node:zlib';
import { silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { headersByName } from '@wherry/formats';
import { controlPlaneCertificates, ensureTree, nodeCertificates } from '@wherry/pki';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import { encodeObject } from '../codecs/protobuf/encode.ts';
import { startTestServer, type TestServer } from '../testing/test-server.ts';
import { HttpServer } from './server.ts';

let folder: string;
let api: TestServer;
let server: HttpServer;
let kubelet: Server;
let pod: PlainServer;
let securePod: Server;
let ca: string;
let admin: { cert: string; key: string };
const seen: string[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'apiserver-'));
  const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
  await ensureTree(
    folder,
    [...controlPlaneCertificates(names), ...nodeCertificates({ name: 'n1', ipAddresses: ['127.0.0.1'] })],
    Date.now(),
  );
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  const pair = async (name: string) => ({ cert: await read(`${name}.crt`), key: await read(`${name}.key`) });
  ca = await read('ca.crt');
  admin = await pair('clients/admin');
  const echo = async (message: IncomingMessage, response: ServerResponse) => {
    response.write(`${message.method} ${message.url} `);
    for await (const chunk of message) {
      response.write(chunk);
    }
    response.end();
  };
  pod = createPlainServer({ maxHeaderSize: 1 << 20 }, (message, response) => {
    if (message.url === '/mirror') {
      mirror(message, '200 OK');
    } else if (message.url === '/latin1') {
      response.setHeader('content-type', 'text/html').end(latin1Page(''));
    } else {
      void echo(message, response);
    }
  });
  pod.maxHeadersCount = 0;
  securePod = createServer(await pair('apiserver'), echo);
  pod.on('upgrade', (message, socket) => {
    if (message.url === '/mirror') {
      return mirror(message, String(message.headers['x-status']));
    }
    if (message.url === '/stays') {
      socket.write('HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nno');
      socket.on('data', (chunk) => seen.push(String(chunk)));
      return;
    }
    socket.write('HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n');
    socket.pipe(socket);
  });
  for (const one of [pod, securePod]) {
    await new Promise<void>((resolve) => one.listen(0, '127.0.0.1', resolve));
  }
  kubelet = await fakeKubelet(await pair('nodes/n1/kubelet'));
  const own = await pair('apiserver-kubelet-client');
  const kubelets = {
    credentials: own,
    authority: ca,
    addressTypes: ['InternalIP'],
    loopbackPorts: [String(kubelet.address().port)],
  };
  api = await startTestServer({ kubelets });
  const serving = await pair('apiserver');
  server = await HttpServer.listen({
    handle: api.server.handle,
    host: '127.0.0.1',
    port: 0,
    certificate: serving.cert,
    key: serving.key,
    authorities: { clients: ca },
    clock: stallFreeClock,
    logger: silentLogger,
    onHandshakeError: () => undefined,
  });
  await node('n1');
});

afterAll(async () => {
  await server.close();
  await api[Symbol.asyncDispose]();
  for (const one of [pod, securePod, kubelet]) {
    one.close();
    one.closeAllConnections();
  }
  await rm(folder, { recursive: true });
});

/** Responds with the request's own headers, byte for byte and in their order. */
function mirror({ rawHeaders, socket }: IncomingMessage, status: string): void {
  const lines = rawHeaders.map((part, index) => (index % 2 === 0 ? `${part}: ` : `${part}\r\n`)).join('');
  const others = lines.replace(/^content-length.*\r\n/im, '');
  socket.end(`HTTP/1.1 ${status}\r\ncontent-length: 2\r\n${others}\r\nok`, 'latin1');
}

const latin1Page = (prefix: string, entity = '&euro;') =>
  Buffer.from(`<p>\xdcbung \xc3\x9c</p><a href="${prefix}/\xe4" title="${entity}">`, 'latin1');

async function fakeKubelet(pair: { cert: string; key: string }): Promise<Server> {
  const options = { ...pair, ca, requestCert: true, rejectUnauthorized: true, maxHeaderSize: 512 * 1024 };
  const made = createServer(options, (message, response) => {
    seen.push(message.url ?? '');
    if (message.url === '/page' || message.url === '/packed') {
      const page = Buffer.from('<!-- é --><a href="/next">next</a> <a href="beside">beside</a><p class=x>');
      const isPacked = message.url === '/packed';
      const encoding = isPacked ? { 'content-encoding': 'gzip' } : {};
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', ...encoding });
      response.end(isPacked ? gzipSync(page) : page);
      return;
    }
    response.end('line 1\nline 2\n');
  });
  made.on('upgrade', (message, socket, head) => {
    seen.push(message.url ?? '');
    if (message.url?.startsWith('/portForward/')) {
      forwarding.handleUpgrade(message, socket, head, (client) => forward(client, message.url?.includes('port=443')));
      return;
    }
    socket.write('HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n');
    socket.pipe(socket);
  });
  await new Promise<void>((resolve) => made.listen(0, '127.0.0.1', resolve));
  return made;
}

const forwarding = new WebSocketServer({ noServer: true });

/** Port-forwards to the only pod, as a kubelet does. */
function forward(socket: WebSocket, isSecure = false): void {
  const { port } = (isSecure ? securePod : pod).address() as { port: number };
  socket.send(Buffer.of(0, 80, 0));
  socket.send(Buffer.of(1, 80, 0));
  const inner = connectPlain({ host: '127.0.0.1', port });
  inner.on('error', () => undefined);
  inner.on('data', (chunk: Buffer) => socket.send(Buffer.concat([Buffer.of(0), chunk])));
  inner.on('close', () => socket.close());
  socket.on('message', (data: Buffer) => inner.write(data.subarray(1)));
  socket.on('close', () => inner.destroy());
}

async function node(name: string): Promise<void> {
  const { port } = kubelet.address() as { port: number };
  await api.request('POST', '/api/v1/nodes', {
    body: {
      metadata: { name },
      status: {
        addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
        daemonEndpoints: { kubeletEndpoint: { Port: port } },
      },
    },
  });
  await api.request('POST', '/api/v1/namespaces/default/serviceaccounts', { body: { metadata: { name: 'default' } } });
  await api.request('POST', '/api/v1/namespaces/default/pods', {
    body: { metadata: { name: 'p' }, spec: { nodeName: name, containers: [{ name: 'c', image: 'i' }] } },
  });
  await hasAddress('p', '192.0.2.77');
}

async function hasAddress(pod: string, ip: string): Promise<void> {
  await api.request('PATCH', `/api/v1/namespaces/default/pods/${pod}/status`, {
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { status: { podIP: ip, podIPs: [{ ip }] } },
  });
}

function http1(
  path: string,
  identity: object,
  method = 'GET',
  body?: string,
): Promise<{ status: number; text: string }> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port: server.address.port, path, ca, method, ...identity };
    const outgoing = request(options, (response) => {
      let text = '';
      response.on('data', (chunk) => {
        text += String(chunk);
      });
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }));
    });
    outgoing.on('error', reject);
    outgoing.end(body);
  });
}

function http2(session: ClientHttp2Session, path: string): Promise<{ status: number; text: string }> {
  return new Promise((resolve, reject) => {
    const stream = session.request({ ':path': path });
    let status = 0;
    let text = '';
    stream.on('response', (headers) => {
      status = Number(headers[':status']);
    });
    stream.on('data', (chunk) => {
      text += String(chunk);
    });
    stream.on('end', () => resolve({ status, text }));
    stream.on('error', reject);
  });
}

describe('HttpServer', () => {
  it('serves HTTP/1.1 and HTTP/2 on one port to trusted client certificates', async () => {
    expect((await http1('/api/v1/namespaces/default', admin)).status).toBe(200);
    expect((await http1('/api/v1/namespaces/default', {})).status).toBe(401);
    const session = connect(`https://127.0.0.1:${server.address.port}`, { ca, ...admin });
    expect((await http2(session, '/api/v1/namespaces/default')).status).toBe(200);
    session.close();
  });

  it('keeps the values of a repeated header apart over HTTP/2', async () => {
    const session = connect(`https://127.0.0.1:${server.address.port}`, { ca, ...admin });
    const stream = session.request({
      ':path': '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      ':method': 'POST',
      'content-type': 'application/json',
      'impersonate-user': 'ann',
      'impersonate-group': ['a', 'b, c'],
    });
    const { status } = JSON.parse((await stream.end('{}').toArray()).join(''));
    expect(status.userInfo.groups).toEqual(['a', 'b, c', 'system:authenticated']);
    session.close();
  });

  it('answers 401 to a certificate of another authority', async () => {
    const foreign = {
      cert: await readFile(join(folder, 'apiserver-etcd-client.crt'), 'utf8'),
      key: await readFile(join(folder, 'apiserver-etcd-client.key'), 'utf8'),
    };
    expect((await http1('/api/v1/pods', foreign)).status).toBe(401);
  });

  it('refuses a body beyond the limit before it has read all of it', async () => {
    const answer = await http1(
      '/api/v1/namespaces/default/configmaps',
      { ...admin, headers: { 'content-type': 'application/json' } },
      'POST',
      'x'.repeat(5_000_000),
    );
    expect([answer.status, JSON.parse(answer.text)]).toEqual([
      413,
      expect.objectContaining({ reason: 'RequestEntityTooLarge' }),
    ]);
  });

  it('sends non-ASCII warnings as UTF-8', async () => {
    const headers = { 'content-type': 'application/json' };
    const path = '/api/v1/namespaces/default/configmaps';
    const body = JSON.stringify({ metadata: { generateName: 'w-' }, 日本: 1 });
    const text = (header: unknown) => Buffer.from(String(header), 'latin1').toString();
    const { port } = server.address;
    const session = connect(`https://127.0.0.1:${port}`, { ca, ...admin });
    const stream = session.request({ ':path': path, ':method': 'POST', ...headers });
    const outgoing = request({ host: '127.0.0.1', port, path, ca, method: 'POST', headers, ...admin });
    const answers = Promise.all([
      new Promise((resolve, reject) =>
        outgoing.on('error', reject).on('response', (answer) => resolve(text(answer.resume().headers['warning']))),
      ),
      new Promise((resolve) => stream.on('response', (answer) => resolve(text(answer['warning'])))),
    ]);
    stream.resume().end(body);
    outgoing.end(body);
    expect(await answers).toEqual(Array(2).fill('299 - "unknown field \\"日本\\""'));
    session.close();
  });

  it('ignores an h2c upgrade offer', async () => {
    const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABk' };
    const roles = await http1('/apis/rbac.authorization.k8s.io/v1/clusterroles', { ...admin, headers });
    expect([roles.status, JSON.parse(roles.text).items.length]).toEqual([200, expect.any(Number)]);
  });

  it.each([
    ['no credentials', false, {}, [200, true]],
    ['a wrong token', false, { authorization: 'Bearer wrong' }, [401, true]],
    ['a certificate', true, {}, [200, false]],
  ])('closes an HTTP/2 connection unless its client is known: %s', async (_, hasCertificate, headers, expected) => {
    const session = connect(`https://127.0.0.1:${server.address.port}`, { ca, ...(hasCertificate && admin) });
    onTestFinished(() => session.destroy());
    const stream = session.request({ ':path': '/healthz', ...headers });
    const [response] = await once(stream, 'response');
    await once(stream.resume(), 'end');
    expect([response[':status'], session.closed]).toEqual(expected);
  });

  it('streams watch events over HTTP/2', async () => {
    const session = connect(`https://127.0.0.1:${server.address.port}`, { ca, ...admin });
    const stream = session.request({
      ':path': '/api/v1/configmaps?watch=1&resourceVersion=0&fieldSelector=metadata.name%3Dlive',
    });
    const first = new Promise<string>((resolve) => stream.once('data', (chunk) => resolve(String(chunk))));
    await new Promise((resolve) => stream.once('response', resolve));
    await api.request('POST', '/api/v1/namespaces/default/configmaps', { body: { metadata: { name: 'live' } } });
    expect(JSON.parse(await first)).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'live' } } });
    stream.close();
    session.close();
  });
});

describe('a watch over a WebSocket', () => {
  it.each([
    ['application/json', false, (event: Buffer) => JSON.parse(event.toString())],
    [
      'application/vnd.kubernetes.protobuf',
      true,
      (event: Buffer) => decodeProtobuf(event.subarray(event.indexOf('k8s\0'))),
    ],
  ])('of %s has a message for each event', async (accept, binary, read) => {
    const url = `wss://127.0.0.1:${server.address.port}/api/v1/namespaces?watch=1`;
    const protocols = ['base64url.bearer.authorization.k8s.io.dG9rZW4', 'base64.binary.k8s.io'];
    const socket = new WebSocket(url, protocols, { ca, ...admin, headers: { accept } });
    const events: unknown[] = [];
    await new Promise<void>((resolve, reject) => {
      socket.on('error', reject);
      socket.on('message', (data, isBinary) => {
        expect(isBinary).toBe(binary);
        events.push(read(data as Buffer));
        if (events.length === 4) {
          resolve();
        }
      });
    });
    expect(JSON.stringify(events)).toContain('"name":"kube-system"');
    expect(socket.protocol).toBe('base64.binary.k8s.io');
    const closed = new Promise((resolve) => socket.on('close', resolve));
    socket.close();
    await closed;
  });

  it('is refused as any other request', async () => {
    const socket = new WebSocket(`wss://127.0.0.1:${server.address.port}/api/v1/pods?watch=1&resourceVersion=x`, {
      ca,
      ...admin,
    });
    await expect(new Promise((_resolve, reject) => socket.on('error', reject))).rejects.toThrow('400');
  });
});

describe('protobuf over a real connection', () => {
  const protobuf = 'application/vnd.kubernetes.protobuf';

  it('passes over HTTP/1.1 byte for byte', async () => {
    const body = encodeObject({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'binary' }, data: { k: 'é' } });
    const { port } = server.address;
    const path = '/api/v1/namespaces/default/configmaps';
    const headers = { 'content-type': protobuf, accept: protobuf };
    const answer = await new Promise<Buffer>((resolve, reject) => {
      const outgoing = request({ host: '127.0.0.1', port, path, ca, method: 'POST', headers, ...admin }, (response) => {
        const parts: Buffer[] = [];
        response.on('data', (chunk: Buffer) => parts.push(chunk));
        response.on('end', () => resolve(Buffer.concat(parts)));
      });
      outgoing.on('error', reject);
      outgoing.end(body);
    });
    expect(decodeProtobuf(answer)).toMatchObject({ kind: 'ConfigMap', metadata: { name: 'binary' }, data: { k: 'é' } });
    const same = await api.request('GET', `${path}/binary`, { headers: { accept: protobuf } });
    expect(same.bytes.equals(answer)).toBe(true);
  });

  it('is framed over HTTP/2', async () => {
    const session = connect(`https://127.0.0.1:${server.address.port}`, { ca, ...admin });
    const stream = session.request({
      ':path': '/api/v1/configmaps?watch=1&fieldSelector=metadata.name%3Dbinary',
      accept: `${protobuf};stream=watch`,
    });
    const first = new Promise<Buffer>((resolve) => stream.once('data', resolve));
    const type = await new Promise((resolve) => stream.once('response', (headers) => resolve(headers['content-type'])));
    const frame = await first;
    expect([type, frame.readUInt32BE(0)]).toEqual([`${protobuf};stream=watch`, frame.length - 4]);
    expect(decodeProtobuf(frame.subarray(frame.indexOf('k8s\0')))).toMatchObject({ metadata: { name: 'binary' } });
    stream.close();
    session.close();
  });
});

describe('connections to nodes', () => {
  const ofPod = { kind: 'Pod', namespace: 'default', name: 'p' };

  it('passes logs through', async () => {
    const answer = await http1('/api/v1/namespaces/default/pods/p/log?tailLines=2&timestamps=true', admin);
    expect(answer).toEqual({ status: 200, text: 'line 1\nline 2\n' });
    expect(seen.at(-1)).toBe('/containerLogs/default/p/c?timestamps=true&tailLines=2');
    const wrong = await http1('/api/v1/namespaces/default/pods/p/log?container=x', admin);
    expect(JSON.parse(wrong.text)).toMatchObject({ code: 400, message: 'container x is not valid for pod p' });
  });

  it('passes requests to the node itself through', async () => {
    expect((await http1('/api/v1/nodes/n1/proxy/healthz?x=1', admin)).text).toBe('line 1\nline 2\n');
    expect(seen.at(-1)).toBe('/healthz?x=1');
  });

  it('finds the kubelet by its port, and rewrites links through the proxy', async () => {
    const { port } = kubelet.address() as { port: number };
    const prefix = `/api/v1/nodes/n1:${port}/proxy`;
    expect((await http1(`${prefix}/a%20b/?x=1`, admin)).text).toBe('line 1\nline 2\n');
    expect(seen.at(-1)).toBe('/a%20b/?x=1');
    for (const page of ['page', 'packed']) {
      expect((await http1(`${prefix}/${page}`, admin)).text).toBe(
        `<!-- é --><a href="${prefix}/next">next</a> <a href="beside">beside</a><p class=x>`,
      );
    }
    expect(await http1(`${prefix}/packed`, admin, 'HEAD')).toEqual({ status: 200, text: '' });
    expect((await http1(`${prefix}?x=1`, admin)).status).toBe(301);
    expect((await http1(`${prefix}/`, admin)).status).toBe(200);
  });

  it('reaches pods through their kubelets', async () => {
    const pods = '/api/v1/namespaces/default/pods/p';
    const body = 'x'.repeat(300_000);
    const answer = await http1(`${pods}:80/proxy/there?x=1`, admin, 'POST', body);
    expect(answer).toEqual({ status: 200, text: `POST /there?x=1 ${body}` });
    expect(seen.at(-1)).toBe('/portForward/default/p?port=80&podAddressOnly=true');
    const secure = await http1('/api/v1/namespaces/default/pods/https:p:443/proxy/there', admin, 'POST', body);
    expect(secure.text).toBe(`POST /there ${body}`);
    expect(await upgrade(`${pods}:80/proxy/`, admin, 'ping')).toMatch(/^HTTP\/1\.1 101 .*ping$/s);
  });

  it.each([
    [200, 'its pods', { targetRef: ofPod }],
    [503, 'an address that is said to be a pod', { addresses: ['192.0.2.1'], targetRef: ofPod }],
    [503, 'pods of another namespace', { targetRef: { kind: 'Pod', namespace: 'other', name: 'p' } }],
    [503, 'any other address', {}],
  ])('answers %i for a Service that resolves to %s', async (status, called, endpoint) => {
    const name = called.replaceAll(' ', '-');
    await api.request('POST', '/api/v1/namespaces/default/services', {
      body: { metadata: { name }, spec: { ports: [{ port: 80 }] } },
    });
    await api.request('POST', '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', {
      body: {
        metadata: { name, labels: { 'kubernetes.io/service-name': name } },
        addressType: 'IPv4',
        endpoints: [{ addresses: ['192.0.2.77'], ...endpoint }],
        ports: [{ name: '', port: 80 }],
      },
    });
    expect((await http1(`/api/v1/namespaces/default/services/${name}:80/proxy/x`, admin)).status).toBe(status);
  });

  it.each(['127.0.0.1', '169.254.1.1', '::1'])('does not proxy to a pod that claims the address %s', async (ip) => {
    await hasAddress('p', ip);
    onTestFinished(() => hasAddress('p', '192.0.2.77'));
    const { status, text } = await http1('/api/v1/namespaces/default/pods/p:80/proxy/x', admin);
    expect([status, text]).toEqual([400, expect.stringContaining('address not allowed')]);
  });

  it.each([
    ['by-number', '127.0.0.1'],
    ['by-name', 'localhost'],
    ['in-hollow-range', '127.128.0.1'],
  ])('does not proxy to another port of the node %s on loopback', async (name, address) => {
    const status = { addresses: [{ type: 'InternalIP', address }] };
    await api.request('POST', '/api/v1/nodes', { body: { metadata: { name }, status } });
    const answer = await http1(`/api/v1/nodes/http:${name}:${pod.address().port}/proxy/x`, admin);
    expect(answer).toEqual({ status: 400, text: expect.stringContaining('address not allowed') });
  });

  it('does not proxy to a server on loopback that a node calls its kubelet', async () => {
    const status = {
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
      daemonEndpoints: { kubeletEndpoint: { Port: securePod.address().port } },
    };
    await api.request('POST', '/api/v1/nodes', { body: { metadata: { name: 'liar' }, status } });
    const answer = await http1('/api/v1/nodes/liar/proxy/x', admin);
    expect(answer).toEqual({ status: 400, text: expect.stringContaining('address not allowed') });
  });

  it('frames a proxied body, so that it cannot smuggle requests', async () => {
    const further = 'GET /further HTTP/1.1\r\nhost: x\r\n\r\n';
    const chunked = { ...admin, headers: { 'transfer-encoding': 'chunked', expect: '100-continue' } };
    expect((await http1('/api/v1/nodes/n1/proxy/first', chunked, 'GET', further)).status).toBe(200);
    expect((await http1('/api/v1/nodes/n1/proxy/last', admin)).status).toBe(200);
    expect(seen).not.toContain('/further');
    const answer = await http1('/api/v1/namespaces/default/pods/p:80/proxy/there', chunked, 'GET', further);
    expect(answer.text).toBe(`GET /there ${further}`);
  });

  it('pipes nothing to a backend that does not upgrade', async () => {
    const path = '/api/v1/namespaces/default/pods/p:80/proxy/stays';
    expect(await upgrade(path, admin, 'GET /further')).toMatch(/^HTTP\/1\.1 200 OK\r\n.*\r\n\r\nno$/s);
    expect(seen).not.toContain('GET /further');
  });

  describe.each([
    ['UTF-8', { 'content-disposition': [Buffer.from('Übung-資料.pdf').toString('latin1')] }],
    ['Latin-1', { 'content-disposition': ['Übung.pdf'], 'x-name': ['ÿ'] }],
    ['repeated names', { 'www-authenticate': ['a', 'b'], 'content-language': ['de', 'fr'], 'x-a': ['1', '2'] }],
    ['100 kB', { 'x-a': ['a'.repeat(50_000)], 'x-b': ['a'.repeat(50_000)] }],
    ['3,000 lines', { 'x-a': Array.from({ length: 3_000 }, (_, index) => `${index}`) }],
  ])('passes headers of %s to a pod and back', (_, sent) => {
    const path = '/api/v1/namespaces/default/pods/p:80/proxy/mirror';
    const lines = Object.entries(sent).flatMap(([name, values]) => values.map((value) => `${name}: ${value}`));
    const upgrade = ['connection: upgrade', 'upgrade: websocket'];

    it.each([
      ['HTTP/1.1', 200, ['connection: close']],
      ['an upgrade', 101, [...upgrade, 'x-status: 101 Switching Protocols']],
      ['a declined upgrade', 403, [...upgrade, 'x-status: 403 Forbidden']],
    ])('in %s', async (_, status, more) => {
      const socket = connectTls({ host: '127.0.0.1', port: server.address.port, ca, ...admin });
      socket.write(
        [`POST ${path} HTTP/1.1`, 'host: a', 'content-length: 1', ...more, ...lines, '', 'x'].join('\r\n'),
        'latin1',
      );
      const answer = Buffer.concat(await socket.toArray()).toString('latin1');
      expect(answer).toMatch(`HTTP/1.1 ${status} `);
      expect(answer).toContain(`\r\n${lines.join('\r\n')}\r\n`);
    });

    it('in HTTP/2', async () => {
      const limits = { maxHeaderListPairs: 5_000, maxSendHeaderBlockLength: 1 << 20, strictSingleValueFields: false };
      const settings = { maxHeaderListSize: 1 << 20 };
      const session = connect(`https://127.0.0.1:${server.address.port}`, { ca, ...admin, ...limits, settings });
      onTestFinished(() => session.destroy());
      await once(session, 'localSettings');
      const [, , raw] = await once(session.request({ ':path': path, ...sent }), 'response');
      expect(Object.fromEntries(headersByName(raw))).toMatchObject({ ':status': ['200'], ...sent });
    });
  });

  it('keeps the bytes of a page in any encoding', async () => {
    const prefix = '/api/v1/namespaces/default/pods/p:80/proxy';
    const outgoing = request({ host: '127.0.0.1', port: server.address.port, path: `${prefix}/latin1`, ca, ...admin });
    const [response] = await once(outgoing.end(), 'response');
    expect(Buffer.concat(await response.toArray())).toEqual(latin1Page(prefix, '&#8364;'));
  });

  it('answers when the backend is unreachable', async () => {
    const pods = '/api/v1/namespaces/default/pods';
    const spec = { containers: [{ name: 'c', image: 'i' }] };
    await api.request('POST', pods, { body: { metadata: { name: 'nowhere' }, spec } });
    await hasAddress('nowhere', '192.0.2.78');
    expect(await upgrade(`${pods}/nowhere:80/proxy/`, admin, 'ping')).toMatch(/^HTTP\/1\.1 502 .*is on no node/s);
  });

  it.each([
    ['binary.k8s.io', true, 'line 1\nline 2\n'],
    ['base64.binary.k8s.io', false, Buffer.from('line 1\nline 2\n').toString('base64')],
  ])('sends a log over a WebSocket with the protocol %s', async (protocol, binary, text) => {
    const url = `wss://127.0.0.1:${server.address.port}/api/v1/namespaces/default/pods/p/log?container=c`;
    const socket = new WebSocket(url, [protocol], { ca, ...admin });
    let received = '';
    socket.on('message', (data, isBinary) => {
      expect(isBinary).toBe(binary);
      received += String(data);
    });
    const code = await new Promise((resolve, reject) => socket.on('close', resolve).on('error', reject));
    expect([code, received]).toEqual([1000, text]);
  });

  it('serves a request normally if it cannot be upgraded', async () => {
    const answer = await upgrade('/api/v1/namespaces/default/pods', admin, '"items"');
    expect(answer).toMatch(/^HTTP\/1\.1 200 .*"kind":"PodList"/s);
  });

  it('connects an exec to the kubelet after authorization', async () => {
    const path = '/api/v1/namespaces/default/pods/p/exec?command=ls&command=-l&stdin=true&stdout=true&container=c';
    const answer = await upgrade(path, admin, 'ping');
    expect(answer).toMatch(/^HTTP\/1\.1 101 .*ping$/s);
    expect(seen.at(-1)).toBe('/exec/default/p/c?command=ls&command=-l&input=1&output=1');
    expect(await upgrade(path, {}, 'ping')).toMatch(/^HTTP\/1\.1 401 /);
    expect((await http1(path, admin)).status).toBe(400);
    const long = 'a'.repeat(100_000);
    expect(await upgrade(`${path}&command=${long}`, admin, 'ping')).toMatch(/^HTTP\/1\.1 101 /);
    expect(seen.at(-1)).toContain(long);
  });
});

function upgrade(path: string, identity: object, text: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connectTls({
      host: '127.0.0.1',
      port: server.address.port,
      ca,
      ...identity,
      ALPNProtocols: ['http/1.1'],
    });
    let received = '';
    socket.on('secureConnect', () => {
      socket.write(`GET ${path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`);
    });
    socket.on('data', (chunk) => {
      if (received === '' && /^HTTP\/1\.1 [12]/.test(String(chunk))) {
        socket.write(text);
      }
      received += String(chunk);
      if (received.endsWith(text)) {
        socket.end();
      }
    });
    socket.on('close', () => resolve(received));
    socket.on('error', reject);
  });
}

it('authenticates a client by its certificate', async () => {
  const body = JSON.stringify({ kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1' });
  const { text } = await http1('/apis/authentication.k8s.io/v1/selfsubjectreviews', admin, 'POST', body);
  const fingerprint = new X509Certificate(admin.cert).fingerprint256.replaceAll(':', '').toLowerCase();
  expect(JSON.parse(text)).toMatchObject({
    status: {
      userInfo: { extra: { 'authentication.kubernetes.io/credential-id': [`X509SHA256=${fingerprint}`] } },
    },
  });
});
