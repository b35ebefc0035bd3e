import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import type { Runtime } from '../runtime/runtime.ts';
import { nodeSockets } from './node-sockets.ts';
import { realProber } from './prober.ts';

/**
 * Probes a server of this test.
 * @returns kind and text of the result, without the request's URL
 */
async function probe(serve: (socket: Socket, clock: VirtualClock) => unknown, scheme = 'HTTP'): Promise<string> {
  const clock = new VirtualClock();
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy()).once('data', () => serve(socket, clock));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const target = { kind: 'readiness', container: { name: 'c' }, containerId: 'id', podIp: '127.0.0.1' } as const;
  const run = realProber({} as Runtime, clock, nodeSockets);
  const result = await run({ httpGet: { port, scheme, path: '/' } }, target, new AbortController().signal);
  const text = result.kind === 'error' ? result.message : result.output;
  return `${result.kind}: ${text.replace(`Get "${scheme.toLowerCase()}://127.0.0.1:${port}/": `, '')}`;
}

const broken = 'failure: net/http: HTTP/1.x transport connection broken:';
const ok = 'HTTP/1.1 200 OK\r\n';

// What Go's client accepts and refuses was taken from kubectl 1.34.3.
it.each([
  ['HTTP/1.1 200 OK\nContent-Length: 2\n\nok', 'success: ok'],
  ['HTTP/1.0  200\n\nok', 'success: ok'],
  [`${ok}A : b\r\n c\r\n\r\nok`, 'success: ok'],
  [`${ok}Content-Length: 2\r\nContent-Length: 2\r\n\r\nok and more\n`, 'success: ok'],
  [`${ok}Content-Length: 9\r\nTransfer-Encoding: chunked\r\n\r\n1;x\r\no\r\n1\r\nk\r\n0\r\n\r\n`, 'success: ok'],
  [`HTTP/1.1 103 Early Hints\r\n\r\n${ok}\r\nok`, 'success: ok'],
  ['HTTP/1.1 204 No Content\r\nContent-Length: 2\r\n\r\nok', 'success: '],
  ['HTTP/1.1 300 Choices\r\nLocation: /\r\n\r\nany', 'success: Probe terminated redirects, Response body: any'],
  [
    'HTTP/1.1 101 Switching\r\nUpgrade: x\r\nConnection: upgrade\r\n\r\n',
    'failure: HTTP probe failed with statuscode: 101',
  ],
  ['HTTP/1.1 302 Found\r\nLocation: /\r\n\r\n', 'failure: Get "/": stopped after 10 redirects'],
  ['', 'failure: EOF'],
  ['ok\n', `${broken} malformed HTTP response "ok"`],
  ['SSH-2.0 x\r\n', `${broken} malformed HTTP status code "x"`],
  ['HTTP/2 200\r\n\r\n', `${broken} malformed HTTP version "HTTP/2"`],
  [ok, `${broken} unexpected EOF`],
  [`${ok}hello\r\n\r\n`, `${broken} malformed MIME header: missing colon: "hello"`],
  [`${ok}Content-Length: x\r\n\r\n`, `${broken} bad Content-Length "x"`],
  [`${ok}Transfer-Encoding: gzip\r\n\r\n`, `${broken} unsupported transfer encoding: "gzip"`],
  [`${ok}Content-Length: 5\r\n\r\nok`, 'error: unexpected EOF'],
])('an HTTP probe that gets %j', async (response, expected) => {
  expect(await probe((socket) => socket.end(response))).toBe(expected);
});

it('an HTTP probe reads 10 KiB of a body and 1 MiB of headers', async () => {
  const long = 'x'.repeat(1 << 20);
  expect(await probe((socket) => socket.write(`${ok}\r\n${long}`))).toBe(`success: ${long.slice(0, 10_240)}`);
  expect(await probe((socket) => socket.write(`${ok}A: ${long}`))).toContain('headers exceeded 1048576 bytes');
});

it('an HTTP probe fails on a timeout', async () => {
  expect(await probe((_, clock) => clock.advance(1_000))).toBe(
    'failure: context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
  );
});

it('an HTTPS probe reports a server without TLS', async () => {
  expect(await probe((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'), 'HTTPS')).toBe(
    'failure: http: server gave HTTP response to HTTPS client',
  );
});
