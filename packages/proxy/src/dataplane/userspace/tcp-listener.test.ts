import { createHash, randomBytes } from 'node:crypto';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { seededRandom, VirtualClock } from '@wherry/daemon';
import { afterEach, expect, it } from 'vitest';
import { ruleTo } from '../../testing/service-rule.ts';
import { EndpointChooser } from './endpoint-chooser.ts';
import { ActiveClients } from './listener.ts';
import { ReadMemory } from './read-memory.ts';
import { TcpListener } from './tcp-listener.ts';

const closers: (() => void)[] = [];
afterEach(() => {
  for (const close of closers.splice(0)) {
    close();
  }
});

async function listen(serve: (socket: Socket) => void): Promise<number> {
  const server: Server = createServer({ allowHalfOpen: true }, serve);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  closers.push(() => server.close());
  return (server.address() as AddressInfo).port;
}

/** @returns the port of a listener that forwards to this endpoint */
async function openDoor(endpointPort: number): Promise<number> {
  const port = await listen(() => undefined);
  closers.pop()?.();
  const target = { kind: 'forward', endpoints: [{ ip: '127.0.0.1', port: endpointPort }] } as const;
  const rule = ruleTo(target, { port, clusterIp: '127.0.0.1' });
  const listener = new TcpListener({
    address: '127.0.0.1',
    port,
    kind: 'internal',
    chooser: new EndpointChooser(rule, new VirtualClock(), seededRandom(1), () => true),
    clock: new VirtualClock(),
    load: new ActiveClients(100),
    memory: new ReadMemory(),
    admits: () => true,
  });
  await listener.open();
  closers.push(() => listener.close());
  return port;
}

const digest = (...pieces: Buffer[]) => pieces.reduce((hash, piece) => hash.update(piece), createHash('sha1')).digest();

it('forwards all bytes in order, in both directions, for concurrent and slow clients', async () => {
  // The endpoint echoes its input once it has received all of it.
  const endpoint = await listen((socket) => {
    const pieces: Buffer[] = [];
    socket.on('data', (piece) => pieces.push(piece));
    socket.on('end', () => socket.end(Buffer.concat(pieces)));
  });
  const port = await openDoor(endpoint);
  const echoes = Array.from({ length: 4 }, async (_, index) => {
    const sent = randomBytes(24 * 2 ** 20);
    const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
    socket.end(sent);
    const heard: Buffer[] = [];
    for await (const piece of socket) {
      heard.push(piece);
      if (index % 2 === 0 && heard.length % 50 === 1) {
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
    }
    expect(digest(...heard)).toEqual(digest(sent));
  });
  await Promise.all(echoes);
});
