import { type AddressInfo, createServer, type ListenOptions, type Server, type Socket } from 'node:net';
import { openExtraListeners } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';

/** Options of a server's `listen`. */
export interface Port {
  readonly host: string;
  readonly port: number;
  readonly reusePort: boolean;
}

/**
 * Listening sockets per port. libuv accepts one connection per socket in each event loop iteration, and an iteration
 * takes 100 ms while thousands of pods start. With one socket, a burst of 400 clients exceeds their 10 s connect
 * timeout.
 */
const SOCKETS_PER_PORT = 16;
/** Only Linux balances connections across SO_REUSEPORT sockets. */
const canShare = process.platform === 'linux';

export const socketOptions = {
  // Node sets it for HTTP/2 only. Without it, the second of two watch events waits for the client's delayed ACK.
  noDelay: true,
  // Detects dead peers, after upstream's three minutes.
  keepAlive: true,
  keepAliveInitialDelay: 180_000,
} as const;

/**
 * Listen options that let this process open several sockets on a port.
 * @throws Error when the port is taken
 */
export async function sharedPort(host: string, port: number): Promise<Port> {
  if (!canShare) {
    return { host, port, reusePort: false };
  }
  // Bind exclusively first: SO_REUSEPORT alone would silently split the clients with a second server on the port.
  const probe = createServer();
  await listening(probe, { host, port, exclusive: true }).catch((cause: Error) => {
    throw new Error(`failed to create listener: failed to listen on ${formatHostPort(host, port)}: ${cause.message}`, {
      cause,
    });
  });
  const boundPort = (probe.address() as AddressInfo).port;
  await new Promise((resolve) => probe.close(resolve));
  return { host, port: boundPort, reusePort: true };
}

/**
 * Opens the remaining sockets of a server that already listens on the first address.
 * @param connectionsMax across all sockets
 * @returns a function that closes them and resolves when their last connection has ended
 */
export function listenOnAll(
  server: Server,
  addresses: readonly Port[],
  connectionsMax: number,
): Promise<() => Promise<unknown>> {
  const all = addresses.flatMap((address) =>
    Array.from({ length: address.reusePort ? SOCKETS_PER_PORT : 1 }, () => address),
  );
  server.maxConnections = Math.ceil(connectionsMax / all.length);
  return openExtraListeners(server, all.slice(1), { ...socketOptions, connectionsMax: server.maxConnections });
}

/** Delays the TLS handshakes of a new server. Upstream binds its port long before it accepts connections. */
export function holdConnections(server: Server, opens: Promise<void>): void {
  const [handshake] = server.listeners('connection');
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    const drop = (): Socket => socket.destroy();
    socket.on('error', drop);
    opens.then(() => {
      if (!socket.destroyed) {
        handshake?.call(server, socket);
      }
    }, drop);
  });
}

function listening(server: Server, options: ListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(options, resolve);
  });
}
