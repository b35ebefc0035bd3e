import { createServer, type ListenOptions, type Server, type ServerOpts } from 'node:net';

/**
 * Lets a server accept connections at further addresses, or through further sockets of a shared port.
 * @param options of the accepted sockets, and the most connections of each listener
 * @returns closes the listeners; resolves when their last connection has ended
 * @throws when one cannot listen; none is left open then
 */
export async function openExtraListeners(
  server: Server,
  places: readonly ListenOptions[],
  { connectionsMax, ...socket }: ServerOpts & { readonly connectionsMax?: number } = {},
): Promise<() => Promise<unknown>> {
  const listeners: Server[] = [];
  const close = () => Promise.all(listeners.map((listener) => new Promise((resolve) => listener.close(resolve))));
  try {
    for (const place of places) {
      const listener = createServer(socket, (connection) => server.emit('connection', connection));
      if (connectionsMax !== undefined) listener.maxConnections = connectionsMax;
      await new Promise<void>((resolve, reject) => listener.once('error', reject).listen(place, resolve));
      listeners.push(listener);
    }
  } catch (error) {
    await close();
    throw error;
  }
  return close;
}
