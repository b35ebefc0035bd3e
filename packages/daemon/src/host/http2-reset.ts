import type { Http2Session } from 'node:http2';
import type { Socket } from 'node:net';

const CHECK_EVERY_MS = 1_000;

/** Node's `remoteAddress` keeps its first answer, so the handle is asked. Only a TCP handle has this method. */
interface WithHandle {
  readonly _handle?: { getpeername?(address: object): number | undefined } | null;
}

/**
 * Ends a new session when the kernel has lost its TCP connection. node:http2 ignores a failed write to a TLS socket.
 * Its next write then never completes, and meanwhile it does not read, so it would not notice a reset at all.
 */
export function closeOnReset(session: Http2Session): void {
  session.once('connect', (_, socket: Socket & WithHandle) => {
    if (socket.destroyed) {
      return;
    }
    const timer = setInterval(() => {
      const errno = socket._handle?.getpeername?.({}) ?? 0;
      if (errno !== 0) {
        socket.destroy(Object.assign(new Error('The connection was reset'), { code: 'ECONNRESET' }));
      }
    }, CHECK_EVERY_MS);
    socket.once('close', () => clearInterval(timer));
  });
}
