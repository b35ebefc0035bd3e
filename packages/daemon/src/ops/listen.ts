import type { AddressInfo, ListenOptions, Server, Socket } from 'node:net';
import { formatHostPort, type HostPort, parseHostPort } from '@wherry/formats';
import { shortSocketPath } from './socket-path.ts';

/**
 * @param where names the address in the error
 * @throws Error when the address cannot be bound
 */
export function listenOn(
  server: Server,
  options: ListenOptions,
  where = options.path ?? formatHostPort(options.host ?? '', options.port ?? 0),
): Promise<AddressInfo> {
  return new Promise((resolve, reject) => {
    const short = options.path === undefined ? undefined : shortSocketPath(options.path);
    // The server removes its socket by this path when it closes.
    server.once('close', () => short?.[Symbol.dispose]());
    server.once('error', (cause) => {
      if (!server.listening) {
        short?.[Symbol.dispose]();
      }
      reject(new Error(`Cannot listen on ${where}: ${cause.message}`, { cause }));
    });
    const address = short === undefined ? options : { ...options, path: short.path };
    server.listen(address, () => resolve(server.address() as AddressInfo));
  });
}

/**
 * Tracks a server's connections from now on. Node's `closeAllConnections` misses those that are upgraded or in their
 * TLS handshake, and `close` would wait for them.
 * @returns a function that stops listening and destroys every connection
 */
export function closerOf(server: Server): () => Promise<void> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
  });
  return () =>
    new Promise((resolve) => {
      server.close(() => resolve());
      for (const socket of sockets) {
        socket.destroy();
      }
    });
}

/**
 * Parses a flag such as --healthz-bind-address. With port 0 the kernel chooses.
 * @throws Error that names the flag
 */
export function parseBindAddress(flag: string, text: string): HostPort {
  const address = parseHostPort(text, 0);
  if (address === undefined) {
    throw new Error(`--${flag} is "${text}", must be HOST:PORT`);
  }
  return address;
}

/**
 * The `host` for Node's `listen()`. In Go, and so in Kubernetes' flags, 0.0.0.0 and :: both mean all addresses of both
 * families. Node needs undefined for that.
 */
export function listenHost(address: string): string | undefined {
  return address === '0.0.0.0' || address === '::' ? undefined : address;
}
