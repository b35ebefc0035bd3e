import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { CriClient } from './cri-client.ts';
import { GrpcSocket } from './grpc-socket.ts';

const TIMEOUT_MS = 600_000;
let path: string;
let clock: VirtualClock;
let socket: GrpcSocket;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'grpc-'));
  path = join(folder, 's');
  clock = new VirtualClock();
  socket = new GrpcSocket(path, clock);
  return () => {
    socket[Symbol.dispose]();
    rmSync(folder, { recursive: true });
  };
});

async function serve(handler, method = '/a/b') {
  const server = new Server();
  onTestFinished(() => server.forceShutdown());
  server.register(method, handler, Buffer.from, Buffer.from, 'unary');
  await promisify(server.bindAsync.bind(server))(`unix://${path}`, ServerCredentials.createInsecure());
  return server;
}
const call = (text = '', signal = undefined) => socket.call('a/b', Buffer.from(text), TIMEOUT_MS, signal);

it('fails while the server is away or dies, and connects again', async () => {
  expect((await call()).details).toContain(
    `Error while dialing: dial unix ${path}: connect: no such file or directory`,
  );
  const dying = await serve(() => dying.forceShutdown());
  expect((await call()).code).toBe(14);
  await serve(({ request }, answer) => answer(null, request));
  const long = 'x'.repeat(300_000);
  expect(String((await call(long)).bytes)).toBe(long);
});

it("passes on the server's status", async () => {
  await serve((_, answer) => answer({ code: 5, details: 'no "é"' }));
  expect(await call()).toEqual({ kind: 'status', code: 5, details: 'no "é"' });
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
  using client = new CriClient(path, TIMEOUT_MS, clock, logger);
  await expect(client.call(method)).rejects.toThrow('desc = no');
  expect(lines).toEqual(expected);
});

it.each(['timeout', 'abort'])('cancels a call at its %s', async (how) => {
  const arrived = Promise.withResolvers();
  await serve(arrived.resolve);
  const stop = new AbortController();
  const outcome = call('', stop.signal).catch((reason) => reason);
  const served = await arrived.promise;
  if (how === 'abort') stop.abort({ code: 'aborted' });
  else await clock.advance(TIMEOUT_MS);
  expect((await outcome).code).toBe(how === 'abort' ? 'aborted' : 4);
  await expect.poll(() => served.cancelled).toBe(true);
});
