import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer, type Http2Server, type ServerHttp2Stream } from 'node:http2';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, createServer as createTcpServer, type Socket } from 'node:net';
import type { Probe } from '@wherry/api';
import { seededRandom } from '@wherry/daemon';
import { stallFreeClock, testAuthority } from '@wherry/daemon/testing';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { nodeSockets } from './node-sockets.ts';
import { realProber } from './prober.ts';

const servers: Http2Server[] = [];
const asked: Buffer[] = [];

/** A gRPC server that answers every call with these bytes and this status. */
function serve(answer: readonly number[], status: number, message = ''): Promise<number> {
  const server = createServer();
  servers.push(server);
  server.on('stream', (stream: ServerHttp2Stream) => {
    stream.on('data', (chunk: Buffer) => asked.push(chunk));
    stream.on('end', () => {
      stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': status, 'grpc-message': message }));
      stream.end(Buffer.from(answer));
    });
  });
  return new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)));
}

function run(probe: Probe) {
  const prober = realProber(
    new HollowRuntime({ clock: stallFreeClock, random: seededRandom(1) }),
    stallFreeClock,
    nodeSockets,
  );
  const target = { kind: 'liveness', container: { name: 'c' }, containerId: 'id', podIp: '127.0.0.1' } as const;
  return prober({ timeoutSeconds: 5, ...probe }, target, new AbortController().signal);
}

it('an HTTPS probe sends its headers, and accepts any certificate', async () => {
  const { cert, key } = await (await testAuthority()).issue('somebody.else');
  const server = createTlsServer({ cert, key }, ({ headers, url }, response) => {
    response.writeHead(headers.host === 'a.test' && url === '/healthy?deep=1' ? 200 : 500).end('well');
  });
  const port = await new Promise<number>((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)),
  );
  const httpGet = { port, scheme: 'HTTPS', path: '/healthy?deep=1' };
  const httpHeaders = [{ name: 'Host', value: 'a.test' }];
  expect(await run({ httpGet: { ...httpGet, httpHeaders } })).toEqual({ kind: 'success', output: 'well' });
  expect(await run({ httpGet })).toEqual({ kind: 'failure', output: 'HTTP probe failed with statuscode: 500' });
  server.close();
});

it('an HTTP probe that is redirected to another host passes with a warning', async () => {
  const server = createHttpServer((_request, response) => {
    response.writeHead(302, { location: 'http://0.0.0.0/' }).end('<a href="http://0.0.0.0/">Found</a>.');
  });
  const port = await new Promise<number>((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)),
  );
  const warning = 'Probe terminated redirects, Response body: <a href="http://0.0.0.0/">Found</a>.';
  expect(await run({ httpGet: { port } })).toMatchObject({ kind: 'success', warning });
  server.close();
});

it('an exec probe expands the literal variables of its container', async () => {
  const runtime = { exec: async (_: string, command: string[]) => ({ exitCode: 0, output: command.join('|') }) };
  const env = [
    { name: 'A', value: '1' },
    { name: 'B', value: '$(A)' },
    { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
  ];
  const target = { kind: 'liveness', container: { name: 'c', env }, containerId: 'id', podIp: '' } as const;
  const exec = { command: ['$(A)', '$(B)', '$(IP)', '$(constructor)', '$$(A)'] };
  const result = await realProber(runtime as never, stallFreeClock, nodeSockets)(
    { exec },
    target,
    new AbortController().signal,
  );
  expect(result).toEqual({ kind: 'success', output: '1|$(A)||$(constructor)|$(A)' });
});

describe('gRPC probes', () => {
  afterEach(() => {
    for (const server of servers.splice(0)) {
      server.close();
    }
    asked.splice(0);
  });

  it('succeeds when the service named is serving', async () => {
    const port = await serve([0, 0, 0, 0, 2, 8, 1], 0);
    expect(await run({ grpc: { port, service: 'db' } })).toEqual({ kind: 'success', output: 'service healthy' });
    expect(Buffer.concat(asked)).toEqual(Buffer.from([0, 0, 0, 0, 4, 10, 2, 100, 98]));
  });

  it('fails with upstream’s message when it is not', async () => {
    const port = await serve([0, 0, 0, 0, 2, 8, 2], 0);
    const output = 'service unhealthy (responded with "NOT_SERVING")';
    expect(await run({ grpc: { port } })).toEqual({ kind: 'failure', output });
  });

  it('fails when the server has no health service, or the port is closed', async () => {
    const port = await serve([], 12, 'unknown service');
    expect(await run({ grpc: { port } })).toMatchObject({ output: expect.stringContaining('does not implement') });
    const nobody = await run({ grpc: { port: 1 }, timeoutSeconds: 0.1 });
    const output = 'timeout: failed to connect service "127.0.0.1:1" within 0.1s: context deadline exceeded';
    expect(nobody).toEqual({ kind: 'failure', output });
  });

  it('accepts a status message that is not percent-encoded', async () => {
    const port = await serve([], 13, 'disk is 100% full');
    expect(await run({ grpc: { port } })).toMatchObject({
      output: expect.stringContaining('desc = disk is 100% full'),
    });
  });

  it('leaves no socket open to a server that accepts and never answers', async () => {
    const accepted: Socket[] = [];
    const server = createTcpServer({ allowHalfOpen: true }, (socket) => accepted.push(socket)).listen(0, '127.0.0.1');
    const connected: Socket[] = [];
    const note = ({ socket }) => socket.once('connect', () => connected.push(socket));
    subscribe('net.client.socket', note);
    onTestFinished(() => {
      unsubscribe('net.client.socket', note);
      for (const socket of accepted) {
        socket.destroy();
      }
      server.close();
    });
    await once(server, 'listening');
    expect(await run({ grpc: { port: server.address().port }, timeoutSeconds: 1 })).toMatchObject({ kind: 'failure' });
    expect(connected.map(({ destroyed }) => destroyed)).toEqual([true]);
  });

  it('fails on a timeout', async () => {
    const server = createServer();
    servers.push(server);
    const port = await new Promise<number>((resolve) =>
      server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port)),
    );
    const result = await run({ grpc: { port }, timeoutSeconds: 1 });
    expect(result).toMatchObject({ kind: 'failure', output: expect.stringContaining('within 1s') });
  });
});
