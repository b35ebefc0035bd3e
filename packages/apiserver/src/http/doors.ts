import { type AddressInfo, createServer, type ListenOptions, type Server } from 'node:net';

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
const DOORS = 16;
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
 * Opens further doors of a server that listens on a shared port.
 * @param connectionsMax in all
 * @returns closes them; resolves when the last connection that came through one has ended
 */
export async function openFurtherDoors(
  server: Server,
  where: Port,
  connectionsMax: number,
): Promise<() => Promise<unknown>> {
  const doors = where.reusePort ? Array.from({ length: DOORS - 1 }, () => doorOf(server)) : [];
  for (const door of [server, ...doors]) door.maxConnections = Math.ceil(connectionsMax / (doors.length + 1));
  await Promise.all(doors.map((door) => listening(door, where)));
  return () => Promise.all(doors.map((door) => new Promise((resolve) => door.close(resolve))));
}

function doorOf(server: Server): Server {
  return createServer(socketOptions, (socket) => server.emit('connection', socket));
}

function listening(server: Server, where: ListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(where, resolve);
  });
}
