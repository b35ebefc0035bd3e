import type { Socket } from 'node:net';
import { isHandshake } from './handshake.ts';

/** The most that is buffered for a replay. A ClientHello with large key shares fits several times. */
const GREETING_BYTES_MAX = 16 * 1024;

export interface OpeningEvents {
  /** The backend has responded, or the client's bytes must not be sent twice. No other backend can be tried now. */
  readonly onCommitted: () => void;
  /** The backend closed without sending anything. `greeting` may be replayed to another. */
  readonly onLost: (greeting: Buffer) => void;
}

export interface Opening {
  /**
   * Detaches from both sockets.
   * @returns what the client has sent so far
   */
  release(): Buffer;
}

/**
 * Relays a new connection until the backend's first byte. The kernel accepts connections for a paused or dying server,
 * so a connection proves nothing. As long as the client has sent only the start of a TLS handshake and received
 * nothing, no request can have been executed, and another backend may be tried.
 * @param greeting the bytes that were sent to a backend that failed
 */
export function openWith(client: Socket, backend: Socket, greeting: Buffer, events: OpeningEvents): Opening {
  let sent = greeting;
  const release = (): Buffer => {
    client.off('data', onClientData).off('end', commit).pause();
    backend.off('data', onFirst).off('end', onLost).off('error', onLost).pause();
    return sent;
  };
  const commit = () => {
    release();
    events.onCommitted();
  };
  const onLost = () => events.onLost(release());
  const onFirst = (first: Buffer) => {
    backend.pause();
    backend.unshift(first);
    commit();
  };
  const onClientData = (more: Buffer) => {
    sent = sent.length === 0 ? more : Buffer.concat([sent, more]);
    backend.write(more);
    if (sent.length > GREETING_BYTES_MAX || !isHandshake(sent)) {
      commit();
    }
  };
  backend.on('data', onFirst).on('end', onLost).on('error', onLost);
  client.on('data', onClientData).on('end', commit);
  if (sent.length > 0) {
    backend.write(sent);
  }
  client.resume();
  return { release };
}
