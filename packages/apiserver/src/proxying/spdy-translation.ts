// Translates the WebSocket protocols of KEP-4006 to SPDY, for the official kubelet, which rejects them. Wherry's
// kubelet supports them directly.
import type { IncomingMessage } from 'node:http';
import { type Duplex, pipeline } from 'node:stream';
import { createWebSocketStream, WebSocketServer } from 'ws';
import type { ApiRequest } from '../request/exchange.ts';
import { translateCommand } from './spdy-command.ts';

const MESSAGE_BYTES_MAX = 8 << 20;

export interface SpdyTranslation {
  readonly webSocketProtocol: string;
  readonly spdyProtocol: string;
  /** Accepts the client's WebSocket and relays it over the kubelet's upgraded connection. */
  join(client: Duplex, head: Uint8Array, kubelet: Duplex, onFailure: (error: unknown) => void): void;
}

/**
 * Undefined when the client's protocol needs no translation.
 * @param path of the request to the kubelet
 */
export function spdyTranslation(
  request: ApiRequest,
  kind: 'exec' | 'attach' | 'portforward',
  path: string,
): SpdyTranslation | undefined {
  const isCommand = kind !== 'portforward';
  const webSocketProtocol = isCommand ? 'v5.channel.k8s.io' : 'SPDY/3.1+portforward.k8s.io';
  const offered = (request.header('sec-websocket-protocol') ?? '').split(',').map((name) => name.trim());
  if (request.header('upgrade')?.toLowerCase() !== 'websocket' || !offered.includes(webSocketProtocol)) {
    return undefined;
  }
  return {
    webSocketProtocol,
    spdyProtocol: isCommand ? 'v4.channel.k8s.io' : 'portforward.k8s.io',
    join: (client, head, kubelet, onFailure) =>
      accept(request, webSocketProtocol, client, head, (messages) => {
        if (!isCommand) {
          // When either side disconnects, the other is closed.
          pipeline(messages, kubelet, messages, () => kubelet.destroy());
          return;
        }
        translateCommand(messages, kubelet, new URLSearchParams(path.slice(path.indexOf('?')))).catch(onFailure);
      }),
  };
}

/** @param serve gets a stream with one chunk per WebSocket message */
function accept(
  request: ApiRequest,
  protocol: string,
  client: Duplex,
  head: Uint8Array,
  serve: (messages: Duplex) => void,
): void {
  const server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload: MESSAGE_BYTES_MAX });
  // ws rejects a slash in a subprotocol name, so the header is added directly.
  server.on('headers', (lines) => lines.push(`Sec-WebSocket-Protocol: ${protocol}`));
  const names = ['upgrade', 'sec-websocket-key', 'sec-websocket-version'];
  const headers = Object.fromEntries(names.map((name) => [name, request.header(name)]));
  server.handleUpgrade({ method: request.method, headers } as IncomingMessage, client, Buffer.from(head), (socket) => {
    const messages = createWebSocketStream(socket, { readableObjectMode: true, readableHighWaterMark: 1 });
    // kubectl treats a close frame without a code as an error.
    messages._final = (done) => {
      socket.close(1000);
      done();
    };
    serve(messages);
  });
}
