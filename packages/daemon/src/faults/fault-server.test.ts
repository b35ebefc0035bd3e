import { once } from 'node:events';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { request } from 'node:http';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { systemClock } from '../host/system-clock.ts';
import { silentLogger } from '../logging/logger.ts';
import { shortSocketPath } from '../ops/socket-path.ts';
import { seededRandom } from '../random/random.ts';
import { createFaultInjector } from './fault-injector.ts';
import { FaultRegistry } from './fault-registry.ts';
import { startFaultServer } from './fault-server.ts';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) {
    await end();
  }
});

async function startServer() {
  // On Linux the sockets' paths are longer than an address.
  const folder = await mkdtemp(join(tmpdir(), 'wherry-faults-'.padEnd(process.platform === 'linux' ? 100 : 0, 'x')));
  ends.push(() => rm(folder, { recursive: true }));
  const socket = join(folder, 'faults.sock');
  const registry = new FaultRegistry(systemClock, seededRandom(1));
  ends.push(() => registry.clearAll());
  ends.push(
    await startFaultServer({
      socket,
      registry,
      kinds: new Set(['link', 'clock']),
      daemon: 'kube-test',
      logger: silentLogger,
    }),
  );
  const ask = async (method: string, path: string, body?: unknown) => {
    using short = shortSocketPath(socket);
    const sent = request({ socketPath: short.path, method, path });
    sent.end(body === undefined ? undefined : JSON.stringify(body));
    const [response] = await once(sent, 'response');
    let text = '';
    for await (const chunk of response) {
      text += String(chunk);
    }
    return { status: response.statusCode, body: JSON.parse(text) };
  };
  return { registry, socket, ask };
}

const fault = { kind: 'clock', skewMs: 5, rate: 1 };

test('faults are created, listed, renewed and cleared through a socket that only its owner can open', async () => {
  const { ask, socket } = await startServer();
  expect((await stat(socket)).mode & 0o777).toBe(0o600);
  const made = await ask('POST', '/faults', { fault, owner: 'a test', forMs: 60_000 });
  expect(made.status).toBe(201);
  expect((await ask('GET', '/faults')).body).toMatchObject([{ id: made.body.id, fault, owner: 'a test' }]);
  expect((await ask('PUT', `/faults/${made.body.id}`, { forMs: 600_000 })).status).toBe(200);
  expect((await ask('DELETE', `/faults/${made.body.id}`)).status).toBe(200);
  expect((await ask('DELETE', `/faults/${made.body.id}`)).status).toBe(404);
  expect((await ask('GET', '/faults')).body).toEqual([]);
});

test('unsupported faults and faults without an end are refused', async () => {
  const { ask } = await startServer();
  const disk = await ask('POST', '/faults', { fault: { kind: 'disk', effect: 'full' }, forMs: 1000 });
  expect(disk).toEqual({
    status: 400,
    body: { message: 'kube-test has no disk to break: it has link, clock' },
  });
  expect((await ask('POST', '/faults', { fault })).body.message).toContain('every fault has an end');
});

test('a connection stalls while its link is cut, and loses no data afterwards', async () => {
  const { registry, socket: sockets } = await startServer();
  const faults = createFaultInjector(sockets, {
    registry,
    clock: systemClock,
    random: seededRandom(1),
    logger: silentLogger,
  });
  const accepted: Socket[] = [];
  const echo = createServer((socket) => {
    accepted.push(socket);
    socket.pipe(socket);
  }).listen(0, '127.0.0.1');
  ends.push(() => echo.close());
  await once(echo, 'listening');
  const { port } = echo.address() as AddressInfo;
  const socket = faults.connect({ host: '127.0.0.1', port });
  ends.push(() => socket.destroy());
  socket.write('one');
  expect(String((await once(socket, 'data'))[0])).toBe('one');
  const peers = [`127.0.0.1:${port}`];
  const id = registry.add({ kind: 'link', peers, directions: ['in'], effect: 'cut' }, 'a test', 60_000);
  const next = once(socket, 'data');
  socket.write('two');
  await once(accepted[0] as Socket, 'data');
  let closed = false;
  socket.on('close', () => {
    closed = true;
  });
  accepted[0]?.end();
  await systemClock.sleep(20);
  // Neither the response nor the close gets through.
  expect(closed).toBe(false);
  registry.clear(id);
  expect(String((await next)[0])).toBe('two');
  socket.end();
  await once(socket, 'close');
});
