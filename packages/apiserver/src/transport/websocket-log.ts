import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { ChunksResponse } from '../request/exchange.ts';

/** Limit on client messages, which are ignored. */
const CLIENT_BYTES_MAX = 1024;
const BASE64 = 'base64.binary.k8s.io';

const server = new WebSocketServer({
  noServer: true,
  perMessageDeflate: false,
  maxPayload: CLIENT_BYTES_MAX,
  handleProtocols: (offered) => ['binary.k8s.io', BASE64].find((name) => offered.has(name)) ?? false,
});

/** Sends a container log over a WebSocket, as binary messages or as base64 text. */
export function chunksOverWebSocket(
  message: IncomingMessage,
  connection: Duplex,
  head: Buffer,
  { chunks }: ChunksResponse,
  onError: (error: unknown) => void,
): void {
  server.handleUpgrade(message, connection, head, (socket) => {
    socket.on('error', () => socket.terminate());
    sendAll(socket, chunks).then(
      () => socket.close(1000),
      (error: unknown) => {
        socket.terminate();
        onError(error);
      },
    );
  });
}

async function sendAll(socket: WebSocket, chunks: ChunksResponse['chunks']): Promise<void> {
  for await (const chunk of chunks) {
    if (socket.readyState !== socket.OPEN) {
      return;
    }
    const isText = socket.protocol === BASE64;
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    // Waiting for each send applies backpressure, so a slow client does not grow this server's memory.
    await new Promise<void>((resolve) =>
      socket.send(isText ? bytes.toString('base64') : bytes, { binary: !isText }, () => resolve()),
    );
  }
}
