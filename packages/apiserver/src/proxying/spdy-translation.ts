// WebSocket protocols that only the API server speaks upstream (KEP-4006), carried on over SPDY to a kubelet that
// refuses them. Wherry's kubelet speaks them itself.
import type { IncomingMessage } from 'node:http';
import { type Duplex, pipeline } from 'node:stream';
import { createWebSocketStream, WebSocketServer } from 'ws';
import type { ApiRequest } from '../request/exchange.ts';
import { translateCommand } from './spdy-command.ts';

const MESSAGE_BYTES_MAX = 8 << 20;

export interface SpdyTranslation {
  readonly webSocketProtocol: string;
  readonly spdyProtocol: string;
  /** Accepts the client's WebSocket and carries it over the kubelet's connection, which has been upgraded. */
  join(client: Duplex, head: Uint8Array, kubelet: Duplex, onFailure: (error: unknown) => void): void;
}

/**
 * Undefined: any kubelet speaks what the client asks for.
 * @param path what the kubelet is asked
 */
export function spdyTranslation(
  request: ApiRequest,
  kind: 'exec' | 'attach' | 'portforward',
  path: string,
): SpdyTranslation | undefined {
  const isCommand = kind !== 'portforward';
  const webSocketProtocol = isCommand ? 'v5.channel.k8s.io' : 'SPDY/3.1+portforward.k8s.io';
  const offered = (request.header('sec-websocket-protocol') ?? '').split(',').map((name) => name.trim());
  if (request.header('upgrade')?.toLowerCase() !== 'websocket' || !offered.includes(webSocketProtocol))
    return undefined;
  return {
    webSocketProtocol,
    spdyProtocol: isCommand ? 'v4.channel.k8s.io' : 'portforward.k8s.io',
    join: (client, head, kubelet, onFailure) =>
      accept(request, webSocketProtocol, client, head, (messages) => {
        if (!isCommand) {
          // Either side may leave at any time, and the other follows.
          pipeline(messages, kubelet, messages, () => kubelet.destroy());
          return;
        }
        translateCommand(messages, kubelet, new URLSearchParams(path.slice(path.indexOf('?')))).catch(onFailure);
      }),
  };
}

/** @param serve gets a stream whose chunks are the messages */
function accept(
  request: ApiRequest,
  protocol: string,
  client: Duplex,
  head: Uint8Array,
  serve: (messages: Duplex) => void,
): void {
  const server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload: MESSAGE_BYTES_MAX });
  // The library takes no slash in a protocol's name, so it is not told of them.
  server.on('headers', (lines) => lines.push(`Sec-WebSocket-Protocol: ${protocol}`));
  const names = ['upgrade', 'sec-websocket-key', 'sec-websocket-version'];
  const headers = Object.fromEntries(names.map((name) => [name, request.header(name)]));
  server.handleUpgrade({ method: request.method, headers } as IncomingMessage, client, Buffer.from(head), (socket) => {
    const messages = createWebSocketStream(socket, { readableObjectMode: true, readableHighWaterMark: 1 });
    // kubectl takes a closing frame without a code for a failure.
    messages._final = (done) => {
      socket.close(1000);
      done();
    };
    serve(messages);
  });
}
