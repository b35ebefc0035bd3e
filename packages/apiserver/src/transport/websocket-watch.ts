import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { BEARER_PROTOCOL } from '../auth/websocket-token.ts';
import { mediaTypes } from '../codecs/negotiate.ts';
import type { StreamResponse } from '../request/exchange.ts';

/** Bytes buffered for a slow client before the watch pauses. */
const WAITING_BYTES_MAX = 1024 * 1024;
/** Limit on client messages, which are ignored. */
const CLIENT_BYTES_MAX = 1024;

const server = new WebSocketServer({
  noServer: true,
  perMessageDeflate: false,
  maxPayload: CLIENT_BYTES_MAX,
  handleProtocols: (protocols) => [...protocols].find((name) => !name.startsWith(BEARER_PROTOCOL)) ?? false,
});

export function isWebSocket(message: IncomingMessage): boolean {
  return message.headers.upgrade?.toLowerCase() === 'websocket';
}

/** Serves a watch over a WebSocket: one message per event, JSON as text and protobuf as binary. */
export function watchOverWebSocket(
  message: IncomingMessage,
  connection: Duplex,
  head: Buffer,
  response: StreamResponse,
  closed: AbortSignal,
): void {
  const isText = response.headers['content-type'] === mediaTypes.json;
  const splitEvents = isText ? lines : lengthPrefixed;
  server.handleUpgrade(message, connection, head, (socket) => {
    let drained = (): void => {};
    const sent = (): void => {
      if (socket.bufferedAmount === 0) {
        drained();
      }
    };
    socket.on('error', () => socket.terminate());
    response.run(
      {
        write: (chunk) => {
          for (const event of splitEvents(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength))) {
            send(socket, event, !isText, sent);
          }
          return socket.bufferedAmount < WAITING_BYTES_MAX;
        },
        end: () => socket.close(),
        onDrain: (listener) => {
          drained = listener;
        },
      },
      closed,
    );
  });
}

function send(socket: WebSocket, event: Buffer, binary: boolean, sent: () => void): void {
  if (socket.readyState === socket.OPEN) {
    socket.send(event, { binary }, sent);
  }
}

function* lines(chunk: Buffer): Generator<Buffer> {
  for (let start = 0; start < chunk.length;) {
    const end = chunk.indexOf(0x0a, start);
    yield chunk.subarray(start, end);
    start = end + 1;
  }
}

/** Frames of a protobuf watch begin with their length in four bytes. */
function* lengthPrefixed(chunk: Buffer): Generator<Buffer> {
  for (let start = 0; start < chunk.length;) {
    const end = start + 4 + chunk.readUInt32BE(start);
    yield chunk.subarray(start + 4, end);
    start = end;
  }
}
