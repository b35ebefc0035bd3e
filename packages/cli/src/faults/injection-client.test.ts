import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { createServer as createSocketServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listenOn, systemClock } from '@wherry/daemon';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { refreshFaults } from './injection-client.ts';

// No test here waits for a request's timeout, and a stall of this process must not reach it.
beforeEach(() => {
  const timeouts = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => new AbortController().signal);
  return () => timeouts.mockRestore();
});

async function socketOf(server, prefix = 'wherry-injection-') {
  const folder = await mkdtemp(join(tmpdir(), prefix));
  onTestFinished(() => server.close() && rm(folder, { recursive: true }));
  return join(folder, 'daemon.sock');
}

const running = () => 'running';

test('a refusal is reported with its reason', async () => {
  const server = createServer((_, response) => response.writeHead(400).end('too many'));
  const socket = await socketOf(server);
  await listenOn(server, { path: socket });
  const refreshed = refreshFaults({ clock: systemClock }, { name: 'dns', socket, state: running });
  await expect(refreshed).rejects.toThrow('dns cannot read the faults: too many');
});

test.runIf(process.platform === 'linux')('the request reaches a socket whose path exceeds 107 bytes', async () => {
  const handle = vi.fn((_, response) => response.end('{}'));
  const server = createServer(handle);
  const socket = await socketOf(server, 'wherry-injection-'.padEnd(100, 'x'));
  await listenOn(server, { path: socket });
  await refreshFaults({ clock: systemClock }, { name: 'dns', socket, state: running });
  expect(handle).toHaveBeenCalledOnce();
});

test('it waits for a daemon that is starting, and not for one that is gone or paused', async () => {
  const handle = vi.fn((_, response) => response.end('{}'));
  const server = createServer(handle);
  const socket = await socketOf(server);
  // It refuses connections, as the socket of a killed process does.
  await writeFile(socket, '');
  const sleep = () => rm(socket).then(() => once(server.listen(socket), 'listening'));
  const refresh = (state) =>
    refreshFaults({ clock: { monotonicMs: () => 0, sleep } }, { name: 'dns', socket, state: () => state });
  await refresh('gone');
  await refresh('paused');
  expect(handle).not.toHaveBeenCalled();
  await refresh('running');
  expect(handle).toHaveBeenCalledOnce();
});

test('a daemon may die during the request', async () => {
  let state = 'running';
  const dying = createSocketServer((connection) => {
    state = 'gone';
    connection.destroy();
  });
  const socket = await socketOf(dying);
  await listenOn(dying, { path: socket });
  await refreshFaults({ clock: systemClock }, { name: 'dns', socket, state: () => state });
  expect(state).toBe('gone');
});
