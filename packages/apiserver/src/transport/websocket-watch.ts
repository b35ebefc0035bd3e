import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { mediaTypes } from '../codecs/negotiate.ts';
import type { StreamResponse } from '../request/exchange.ts';

/** Bytes that wait for a slow client before the watch pauses. */
const WAITING_BYTES_MAX = 1024 * 1024;
/** Nothing that a client may say on a watch is longer; nothing is read either. */
const CLIENT_BYTES_MAX = 1024;
/** Browsers' clients put their token among the protocols: it must not come back. */
const BEARER = 'base64url.bearer.authorization.k8s.io.';

const server = new WebSocketServer({
  noServer: true,
  perMessageDeflate: false,
  maxPayload: CLIENT_BYTES_MAX,
  handleProtocols: (protocols) => [...protocols].find((name) => !name.startsWith(BEARER)) ?? false,
});

export function isWebSocket(message: IncomingMessage): boolean {
  return message.headers.upgrade?.toLowerCase() === 'websocket';
}

/** A watch over a WebSocket: each event is a message, JSON as text and protobuf as bytes. */
export function watchOverWebSocket(
  message: IncomingMessage,
  connection: Duplex,
  head: Buffer,
  response: StreamResponse,
  gone: AbortSignal,
): void {
  const isText = response.headers['content-type'] === mediaTypes.json;
  const eventsOf = isText ? lines : lengthPrefixed;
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
          for (const event of eventsOf(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength))) {
            send(socket, event, !isText, sent);
          }
          return socket.bufferedAmount < WAITING_BYTES_MAX;
        },
        end: () => socket.close(),
        onDrain: (listener) => {
          drained = listener;
        },
      },
      gone,
    );
  });
}

function send(socket: WebSocket, event: Buffer, binary: boolean, sent: () => void): void {
  if (socket.readyState === socket.OPEN) {
    socket.send(event, { binary }, sent);
  }
}

function* lines(chunk: Buffer): Generator<Buffer> {
  for (let from = 0; from < chunk.length; ) {
    const end = chunk.indexOf(0x0a, from);
    yield chunk.subarray(from, end);
    from = end + 1;
  }
}

/** Frames of a protobuf watch begin with their length in four bytes. */
function* lengthPrefixed(chunk: Buffer): Generator<Buffer> {
  for (let from = 0; from < chunk.length; ) {
    const end = from + 4 + chunk.readUInt32BE(from);
    yield chunk.subarray(from + 4, end);
    from = end;
  }
}
