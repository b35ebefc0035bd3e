import { httpAgent, type ServerConnection } from '@wherry/client';
import { WebSocket } from 'ws';
import { CommandError } from '../errors/command-error.ts';

/** Reading input pauses while this many bytes are unsent. */
const BUFFERED_BYTES_MAX = 1024 * 1024;

/** Opens a WebSocket to the API server with the session's credentials. Handle errors with `onSocketError`. */
export function openSocket(connection: ServerConnection, path: string, protocols: readonly string[]): WebSocket {
  const { server, token, headers } = connection;
  return new WebSocket(server.replace(/^http/, 'ws').replace(/\/$/, '') + path, [...protocols], {
    agent: httpAgent(connection),
    headers: { ...headers, ...(token === undefined ? {} : { authorization: `Bearer ${token}` }) },
  });
}

/** Sends the input on one channel, with backpressure. */
export function sendInput(socket: WebSocket, channel: number, input: NodeJS.ReadableStream): void {
  input.on('data', (chunk: Buffer) => {
    if (socket.readyState !== WebSocket.OPEN) {
      return;
    }
    input.pause();
    socket.send(Buffer.concat([Buffer.of(channel), chunk]), () => {
      if (socket.bufferedAmount < BUFFERED_BYTES_MAX) {
        input.resume();
      }
    });
  });
}

/** Writes with backpressure: a slow reader pauses the socket. */
export function writeOutput(socket: WebSocket, bytes: Buffer, stream: NodeJS.WritableStream): void {
  if (stream.write(bytes)) {
    return;
  }
  socket.pause();
  stream.once('drain', () => socket.resume());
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
    // The body is not a Status.
  }
  // A kubelet reports errors in plain text.
  return new CommandError(`Error from server: ${text === '' ? `status ${code}` : text}`, { plain: true });
}
