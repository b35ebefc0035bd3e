import type { Socket } from 'node:net';

/** The buffer for each direction of a connection. Beyond it, TCP back-pressure stops the sender. */
export const BUFFER_BYTES_MAX = 64 * 1024;

/** The settings of both sockets of a connection. */
export function socketOptions(keepAliveMs: number) {
  const keepAlive = { keepAlive: true, keepAliveInitialDelay: keepAliveMs };
  return { allowHalfOpen: true, noDelay: true, ...keepAlive, highWaterMark: BUFFER_BYTES_MAX };
}

/**
 * Pipes two sockets into each other until both are closed. Data, half-close (FIN) and resets (RST) are passed on in
 * both directions. Both sockets must have `allowHalfOpen`.
 * @param onError called before a reset is passed on
 */
export function relay(
  client: Socket,
  backend: Socket,
  onError: (side: 'client' | 'backend', error: Error) => void,
  onClosed: () => void,
): void {
  let open = 2;
  const follow = (side: 'client' | 'backend', socket: Socket, other: Socket) => {
    socket.on('error', (error) => onError(side, error));
    socket.on('close', () => {
      open--;
      if (open === 0) {
        onClosed();
      } else {
        passOnEnd(other);
      }
    });
  };
  follow('client', client, backend);
  follow('backend', backend, client);
  client.pipe(backend);
  backend.pipe(client);
}

/**
 * Closes a socket whose other side is gone. After a FIN the remaining data is flushed; otherwise the socket is reset.
 */
export function passOnEnd(socket: Socket): void {
  if (socket.writableEnded) {
    socket.destroySoon();
  } else {
    abort(socket);
  }
}

/** Resets a connection, so that its peer cannot mistake a partial response for a complete one. */
export function abort(socket: Socket): void {
  // Node refuses a reset while a FIN is pending.
  if (socket.writableEnded) {
    socket.destroy();
  } else {
    socket.resetAndDestroy();
  }
}
