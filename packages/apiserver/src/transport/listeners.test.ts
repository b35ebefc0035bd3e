import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { listenOnAll, sharedPort } from './listeners.ts';

async function listening(
  connectionsMax = 1000,
): Promise<{ server: Server; port: number; close: () => Promise<unknown> }> {
  const server = createServer();
  const where = await sharedPort('127.0.0.1', 0);
  await once(server.listen(where), 'listening');
  const close = await listenOnAll(server, [where], connectionsMax);
  return { server, port: (server.address() as AddressInfo).port, close };
}

describe.runIf(process.platform === 'linux')('a server with several listening sockets', () => {
  it('accepts many connections in one event loop iteration', async () => {
    const { server, port, close } = await listening();
    let connections = 0;
    server.on('connection', (socket) => {
      connections += 1;
      socket.end();
    });
    const clients = Array.from({ length: 100 }, () => connect(port, '127.0.0.1').resume());
    let turns = 0;
    for (; connections < clients.length; turns++) {
      await nextTurn();
    }
    expect(turns).toBeLessThan(50);
    server.close();
    await close();
  });

  it('refuses connections beyond its limit until others close', async () => {
    const { server, port, close } = await listening(32);
    const held = new Set<Socket>();
    server.on('connection', (socket) => {
      held.add(socket);
      socket.write('welcome');
    });
    const isWelcome = () =>
      new Promise((resolve) => {
        const client = connect(port, '127.0.0.1').on('data', () => resolve(true));
        client.on('error', () => resolve(false)).on('close', () => resolve(false));
      });
    // The kernel picks the socket, so open enough connections for each socket to get its two.
    const answers = await Promise.all(Array.from({ length: 400 }, isWelcome));
    expect(answers.filter(Boolean)).toHaveLength(32);
    for (const socket of held) {
      socket.destroy();
    }
    expect(await isWelcome()).toBe(true);
    for (const socket of held) {
      socket.destroy();
    }
    server.close();
    await close();
  });

  it('still refuses to share its port with another server', async () => {
    const { server, port, close } = await listening();
    onTestFinished(() => {
      server.close();
      void close();
    });
    await expect(sharedPort('127.0.0.1', port)).rejects.toThrow('EADDRINUSE');
  });
});
