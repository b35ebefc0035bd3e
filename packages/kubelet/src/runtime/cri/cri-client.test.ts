import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { CriClient } from './cri-client.ts';
import { criMessages } from './messages.ts';

const TIMEOUT_MS = 600_000;
let path: string;
let clock: VirtualClock;
let client: CriClient;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'grpc-'));
  path = join(folder, 's');
  clock = new VirtualClock();
  client = new CriClient(path, TIMEOUT_MS, clock, silentLogger);
  return () => {
    client[Symbol.dispose]();
    rmSync(folder, { recursive: true });
  };
});

async function serve(handler, method = '/runtime.v1.RuntimeService/Version') {
  const server = new Server();
  onTestFinished(() => server.forceShutdown());
  server.register(method, handler, Buffer.from, Buffer.from, 'unary');
  await promisify(server.bindAsync.bind(server))(`unix://${path}`, ServerCredentials.createInsecure());
  return server;
}
const call = (signal = undefined) => client.call('Version', {}, TIMEOUT_MS, signal);

it('fails while the server is away or dies, and connects again', async () => {
  const dial = `dial unix ${path}: connect: no such file or directory`;
  await expect(call()).rejects.toMatchObject({
    message: `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ${dial}"`,
  });
  // A killed server sends no GOAWAY.
  const dying = createServer().listen(path);
  dying.once('connection', (socket) => dying.once('stream', () => socket.destroy()));
  await once(dying, 'listening');
  await expect(call()).rejects.toThrow('code = Unavailable desc = error reading from server: EOF');
  await promisify(dying.close.bind(dying))();
  // Above the library's default limit.
  const version = 'x'.repeat(5 << 20);
  await serve((_, answer) => answer(null, criMessages.encode('Version', { version })));
  expect((await call()).version.length).toBe(version.length);
});

it("passes on the server's status", async () => {
  await serve((_, answer) => answer({ code: 5, details: 'no "é"' }));
  const message = 'rpc error: code = NotFound desc = no "é"';
  await expect(call()).rejects.toMatchObject({ failure: 'not-found', message });
});

it.each([
  [
    'RuntimeService',
    'RunPodSandbox',
    2,
    ['RunPodSandbox from runtime service failed: rpc error: code = Unknown desc = no'],
  ],
  ['ImageService', 'PullImage', 5, ['PullImage from image service failed: rpc error: code = NotFound desc = no']],
  ['RuntimeService', 'ContainerStatus', 5, []],
])('CriClient logs %s/%s with the code %d as %j', async (service, method, code, expected) => {
  await serve((_, answer) => answer({ code, details: 'no' }), `/runtime.v1.${service}/${method}`);
  const lines = [];
  const logger = { ...silentLogger, warn: ({ err }, message) => lines.push(`${message}: ${err}`) };
  using logging = new CriClient(path, TIMEOUT_MS, clock, logger);
  await expect(logging.call(method)).rejects.toThrow('desc = no');
  expect(lines).toEqual(expected);
});

it('names the container and the command of an exec that fails', async () => {
  await serve((_, answer) => answer({ code: 4, details: 'no' }), '/runtime.v1.RuntimeService/ExecSync');
  const lines = [];
  using logging = new CriClient(path, TIMEOUT_MS, clock, { ...silentLogger, warn: (fields) => lines.push(fields) });
  await expect(logging.call('ExecSync', { id: 'c1', command: ['cat', 'ready'] })).rejects.toThrow('desc = no');
  expect(lines).toMatchObject([{ containerID: 'c1', cmd: ['cat', 'ready'] }]);
});

it.each(['timeout', 'abort'])('cancels a call at its %s', async (how) => {
  const arrived = Promise.withResolvers();
  await serve(arrived.resolve);
  const stop = new AbortController();
  const outcome = call(stop.signal).catch((reason) => reason);
  const served = await arrived.promise;
  if (how === 'abort') {
    stop.abort({ failure: 'aborted' });
  } else {
    await clock.advance(TIMEOUT_MS);
  }
  expect((await outcome).failure).toBe(how === 'abort' ? 'aborted' : 'timeout');
  await expect.poll(() => served.cancelled).toBe(true);
});
