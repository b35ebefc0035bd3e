import { createServer, type ListenOptions, type Server, type ServerOpts } from 'node:net';

/**
 * Lets a server accept connections on additional addresses, or on additional SO_REUSEPORT sockets.
 * @param options socket options, and the connection limit of each listener
 * @returns a function that closes the listeners and resolves when their connections have ended
 * @throws if one cannot listen; none is left open then
 */
export async function openExtraListeners(
  server: Server,
  addresses: readonly ListenOptions[],
  { connectionsMax, ...socket }: ServerOpts & { readonly connectionsMax?: number } = {},
): Promise<() => Promise<unknown>> {
  const listeners: Server[] = [];
  const close = () => Promise.all(listeners.map((listener) => new Promise((resolve) => listener.close(resolve))));
  try {
    for (const address of addresses) {
      const listener = createServer(socket, (connection) => server.emit('connection', connection));
      if (connectionsMax !== undefined) {
        listener.maxConnections = connectionsMax;
      }
      await new Promise<void>((resolve, reject) => listener.once('error', reject).listen(address, resolve));
      listeners.push(listener);
    }
  } catch (error) {
    await close();
    throw error;
  }
  return close;
}
