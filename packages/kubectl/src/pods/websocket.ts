import { WebSocket } from 'ws';
import { CommandError } from '../errors/command-error.ts';
import type { Session } from '../session/session.ts';

/** Opens a WebSocket to the API server with the session's credentials. Handle errors with `onSocketError`. */
export function openSocket({ connection, headers }: Session, path: string, protocols: readonly string[]): WebSocket {
  const { ca, cert, key, token, tlsServerName } = connection;
  return new WebSocket(connection.server.replace(/^http/, 'ws') + path, [...protocols], {
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined ? {} : { cert }),
    ...(key === undefined ? {} : { key }),
    ...(tlsServerName === undefined ? {} : { servername: tlsServerName }),
    headers: { ...headers, ...(token === undefined ? {} : { authorization: `Bearer ${token}` }) },
    rejectUnauthorized: connection.insecureSkipTlsVerify !== true,
  });
}

/** Reports a rejected upgrade or a connection error as a CommandError. */
export function onSocketError(socket: WebSocket, callback: (error: Error) => void): void {
  socket.on('unexpected-response', (_, response) => {
    let text = '';
    response.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
    });
    response.on('end', () => callback(upgradeError(text, response.statusCode ?? 0)));
  });
  socket.on('error', (cause) => callback(new CommandError(`error dialing the server: ${cause.message}`, { cause })));
}

function upgradeError(text: string, code: number): Error {
  try {
    const status = JSON.parse(text) as { readonly kind?: string; readonly message?: string; readonly reason?: string };
    if (status.kind === 'Status') {
      const reason = status.reason === undefined ? '' : ` (${status.reason})`;
      return new CommandError(`Error from server${reason}: ${status.message ?? text}`, { plain: true });
    }
  } catch {
    // Not a Status.
  }
  // A kubelet reports errors in plain text.
  return new CommandError(`Error from server: ${text === '' ? `status ${code}` : text}`, { plain: true });
}
