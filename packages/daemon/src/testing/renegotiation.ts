import { once } from 'node:events';
import { connect } from 'node:tls';

/**
 * Asks a server on loopback for a second handshake of TLS 1.2.
 * @returns `renegotiated`, or the code of the error
 */
export async function renegotiation(port: number, servername = ''): Promise<string | undefined> {
  const socket = connect({ host: '127.0.0.1', port, servername, maxVersion: 'TLSv1.2', rejectUnauthorized: false });
  try {
    await once(socket, 'secureConnect');
    return await new Promise((resolve) => {
      socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code));
      socket.resume();
      socket.renegotiate({}, (error) => resolve(error === null ? 'renegotiated' : error.code));
    });
  } finally {
    socket.destroy();
  }
}
