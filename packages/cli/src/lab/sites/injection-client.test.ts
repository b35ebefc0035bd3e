import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { createServer as createSocketServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listenOn, systemClock } from '@wherry/daemon';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { injectFault, withdrawFault } from './injection-client.ts';

// No test here waits for a request's timeout, and a stall of this process must not reach it.
beforeEach(() => {
  const timeouts = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => new AbortController().signal);
  return () => timeouts.mockRestore();
});

test('a partial response rejects instead of crashing', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-injection-'));
  const socket = join(folder, 'daemon.sock');
  const dying = createServer((_, response) => response.end('{"id"')).listen(socket);
  await once(dying, 'listening');
  await expect(withdrawFault(socket, 'x')).rejects.toThrow(SyntaxError);
  dying.close();
  await rm(folder, { recursive: true });
});

test.runIf(process.platform === 'linux')('an injection reaches a socket whose path exceeds 107 bytes', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-injection-'.padEnd(100, 'x')));
  const socket = join(folder, 'daemon.sock');
  const server = createServer((_, response) => response.end('{"id":"x"}'));
  onTestFinished(() => server.close() && rm(folder, { recursive: true }));
  await listenOn(server, { path: socket });
  const target = { name: 'dns', socket, isInjectable: true, isAlive: () => false };
  expect(await injectFault({ clock: systemClock }, target, {})).toBe('x');
});

test('an injection waits for a daemon that is starting, and names one that has exited', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-injection-'));
  const socket = join(folder, 'daemon.sock');
  const server = createServer((_, response) => response.end('{"id":"x"}'));
  onTestFinished(() => server.close() && rm(folder, { recursive: true }));
  // It refuses connections, as the socket of a killed process does.
  await writeFile(socket, '');
  const sleep = () => rm(socket).then(() => once(server.listen(socket), 'listening'));
  const context = { clock: { monotonicMs: () => 0, sleep } };
  const inject = (isAlive) => injectFault(context, { name: 'dns', socket, isInjectable: true, isAlive }, {});
  await expect(inject(() => false)).rejects.toThrow('Cannot break dns: it has exited');
  expect(await inject(() => true)).toBe('x');
});

test('a daemon that dies during the request has exited, and its fault has ended', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-injection-'));
  const socket = join(folder, 'daemon.sock');
  const dying = createSocketServer((connection) => connection.destroy()).listen(socket);
  onTestFinished(() => dying.close() && rm(folder, { recursive: true }));
  await once(dying, 'listening');
  const target = { name: 'dns', socket, isInjectable: true, isAlive: () => false };
  // Larger than the socket's buffer, so that the write fails with EPIPE.
  for (const injection of [{}, { owner: 'x'.repeat(1e6) }])
    await expect(injectFault({ clock: systemClock }, target, injection)).rejects.toThrow('dns: it has exited');
  await expect(withdrawFault(socket, 'x'.repeat(1e6))).resolves.toBeUndefined();
});
