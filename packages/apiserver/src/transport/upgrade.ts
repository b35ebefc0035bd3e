import { type IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Logger } from '@wherry/daemon';
import type { ApiResponse, Handle, UpgradeResponse } from '../request/exchange.ts';
import { Http1Request } from './http1.ts';
import { connectionClosed } from './streams.ts';
import { chunksOverWebSocket } from './websocket-log.ts';
import { isWebSocket, watchOverWebSocket } from './websocket-watch.ts';

/** Requests with an Upgrade header: the core decides as for any other, then the connection is handed over. */
export function serveUpgrade(
  handle: Handle,
  message: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  drain: AbortSignal,
  logger: Logger,
): void {
  const gone = new AbortController();
  socket.on('close', () => gone.abort(connectionClosed));
  socket.on('error', (error) => logger.debug({ err: error }, 'upgraded connection failed'));
  drain.addEventListener('abort', () => socket.destroy(), { once: true, signal: gone.signal });
  handle(new Http1Request(message), gone.signal)
    .then((response) => {
      if (response.kind === 'upgrade') {
        response.join(socket, head);
      } else if (response.kind === 'stream' && isWebSocket(message)) {
        watchOverWebSocket(message, socket, head, response, gone.signal);
      } else if (response.kind === 'chunks' && !response.compressible && isWebSocket(message)) {
        const onProblem = (error: unknown) => logger.debug({ err: error }, 'a log over a WebSocket broke off');
        chunksOverWebSocket(message, socket, head, response, onProblem);
      } else {
        return answer(socket, response);
      }
      return undefined;
    })
    .catch((error: unknown) => {
      logger.error({ err: error }, 'upgrade could not be answered');
      socket.destroy();
    });
}

/** Whatever is not an upgrade ends the connection with an ordinary response, written by hand. */
async function answer(socket: Duplex, response: Exclude<ApiResponse, UpgradeResponse>): Promise<void> {
  const lines = [`HTTP/1.1 ${response.status} ${STATUS_CODES[response.status] ?? ''}`];
  for (const [name, value] of Object.entries(response.headers)) {
    for (const item of typeof value === 'string' ? [value] : value) {
      lines.push(`${name}: ${item}`);
    }
  }
  const head = `${lines.join('\r\n')}\r\nconnection: close\r\n`;
  if (response.kind === 'bytes') {
    socket.write(`${head}content-length: ${response.body.length}\r\n\r\n`);
    socket.end(response.body);
    return;
  }
  // The end of the connection is the end of the body.
  socket.write(`${head}\r\n`);
  if (response.kind === 'chunks') await pipeline(response.chunks, socket);
  else socket.end();
}
