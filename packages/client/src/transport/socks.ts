// The client's side of SOCKS5 (RFC 1928), with the login of RFC 1929.
import type { Socket } from 'node:net';
import { messageOf } from '@wherry/formats';
import { SocksClient } from 'socks';
import type { Address } from './proxy-rules.ts';
import { connectionError } from './transport.ts';

const TEXT_BYTES_MAX = 255;

export interface Credentials {
  readonly user: string;
  readonly password: string;
}

/**
 * Resolves once the socket leads to the target.
 * @param socket connected to the proxy
 */
export async function socksConnect(
  socket: Socket,
  { proxy, target, timeoutMs }: { readonly proxy: Address; readonly target: Address; readonly timeoutMs: number },
  credentials?: Credentials,
): Promise<void> {
  // The library would throw in an event handler, which ends the process.
  if (
    [target.host, credentials?.user, credentials?.password].some(
      (text = '') => Buffer.byteLength(text) > TEXT_BYTES_MAX,
    )
  ) {
    throw new Error(`a name or password has more than ${TEXT_BYTES_MAX} bytes`);
  }
  if (!socket.readable) {
    throw closedByProxy();
  }
  const login = credentials && { userId: credentials.user, password: credentials.password };
  try {
    await SocksClient.createConnection({
      command: 'connect',
      existing_socket: socket,
      proxy: { ...proxy, ...login, type: 5 },
      destination: target,
      timeout: timeoutMs,
    });
  } catch (error) {
    // The library's errors have no code, and they have the password in their options.
    throw socket.readableEnded ? closedByProxy() : new Error(messageOf(error));
  }
}

function closedByProxy(): Error {
  return connectionError('ECONNRESET', 'the proxy closed the connection');
}
