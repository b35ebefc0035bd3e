import { type IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Logger } from '@wherry/daemon';
import { responseHead } from '@wherry/formats';
import type { ApiResponse, Handle, UpgradeResponse } from '../request/exchange.ts';
import { Http1Request } from './http1.ts';
import type { ClientAuthorities } from './peer.ts';
import { connectionClosed } from './streams.ts';
import { chunksOverWebSocket } from './websocket-log.ts';
import { isWebSocket, watchOverWebSocket } from './websocket-watch.ts';

/** Serves a request with an Upgrade header: it passes the handler chain, then the socket is handed over. */
export function serveUpgrade(
  handle: Handle,
  authorities: ClientAuthorities,
  message: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  drain: AbortSignal,
  logger: Logger,
): void {
  const closed = new AbortController();
  socket.on('close', () => closed.abort(connectionClosed));
  socket.on('error', (error) => logger.debug({ err: error }, 'upgraded connection failed'));
  drain.addEventListener('abort', () => socket.destroy(), { once: true, signal: closed.signal });
  handle(new Http1Request(message, authorities), closed.signal)
    .then((response) => {
      if (response.kind === 'upgrade') {
        response.join(socket, head);
      } else if (response.kind === 'stream' && isWebSocket(message)) {
        watchOverWebSocket(message, socket, head, response, closed.signal);
      } else if (response.kind === 'chunks' && !response.compressible && isWebSocket(message)) {
        const onError = (error: unknown) => logger.debug({ err: error }, 'streaming a log over WebSocket failed');
        chunksOverWebSocket(message, socket, head, response, onError);
      } else {
        return writeResponse(socket, response);
      }
      return undefined;
    })
    .catch((error: unknown) => {
      logger.error({ err: error }, 'cannot serve upgrade request');
      socket.destroy();
    });
}

/** Writes an ordinary response to the raw socket and closes it. */
async function writeResponse(socket: Duplex, response: Exclude<ApiResponse, UpgradeResponse>): Promise<void> {
  const status = `${response.status} ${STATUS_CODES[response.status] ?? ''}`;
  const headers = { ...response.headers, connection: 'close' };
  if (response.kind === 'bytes') {
    socket.write(responseHead(status, { ...headers, 'content-length': String(response.body.length) }));
    socket.end(response.body);
    return;
  }
  // Closing the connection ends the body.
  socket.write(responseHead(status, headers));
  if (response.kind === 'chunks') {
    await pipeline(response.chunks, socket);
  } else {
    socket.end();
  }
}
