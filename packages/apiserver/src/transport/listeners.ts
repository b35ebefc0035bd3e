import { type AddressInfo, createServer, type ListenOptions, type Server } from 'node:net';
import { openExtraListeners } from '@wherry/daemon';

/** Options of a server's `listen`. */
export interface Port {
  readonly host: string;
  readonly port: number;
  readonly reusePort: boolean;
}

/**
 * Listening sockets of one port. libuv takes a single connection from each in a turn of its loop, and a turn takes a tenth of
 * a second while thousands of pods start: of 400 clients that came at once the last waited longer than the 10 s they allow.
 */
const SOCKETS_PER_PORT = 16;
/** Elsewhere ports cannot be shared so. */
const canShare = process.platform === 'linux';

export const socketOptions = {
  // HTTP/2 sets it itself, HTTP/1 does not: of two events in a row the second would wait for the client's late ACK.
  noDelay: true,
  // Finds clients that went away with their machines, after upstream's three minutes.
  keepAlive: true,
  keepAliveInitialDelay: 180_000,
} as const;

/** Where a server listens: in a way that others of this process can join. @throws EADDRINUSE when somebody else has the port */
export async function sharedPort(host: string, port: number): Promise<Port> {
  if (!canShare) return { host, port, reusePort: false };
  // Sharing would let a second server in as well, and the kernel would give each a part of the clients.
  const only = createServer();
  await listening(only, { host, port, exclusive: true });
  const taken = (only.address() as AddressInfo).port;
  await new Promise((resolve) => only.close(resolve));
  return { host, port: taken, reusePort: true };
}

/**
 * Opens all other sockets of a server that listens at the first of these places.
 * @param connectionsMax in all
 * @returns closes them; resolves when the last connection that came through one has ended
 */
export function listenEverywhere(
  server: Server,
  places: readonly Port[],
  connectionsMax: number,
): Promise<() => Promise<unknown>> {
  const all = places.flatMap((place) => Array.from({ length: place.reusePort ? SOCKETS_PER_PORT : 1 }, () => place));
  server.maxConnections = Math.ceil(connectionsMax / all.length);
  return openExtraListeners(server, all.slice(1), { ...socketOptions, connectionsMax: server.maxConnections });
}

function listening(server: Server, where: ListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(where, resolve);
  });
}
