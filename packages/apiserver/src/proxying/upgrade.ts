// Upstream: k8s.io/apimachinery/pkg/util/proxy/upgradeaware.go.

import type { IncomingMessage } from 'node:http';
import { type Duplex, pipeline } from 'node:stream';
import { type Clock, inGoWording, type TlsClient } from '@wherry/daemon';
import { formatHostPort, responseHead } from '@wherry/formats';
import { BEARER_PROTOCOL } from '../auth/websocket-token.ts';
import type { ApiRequest, UpgradeResponse } from '../request/exchange.ts';
import { connectInTime, type Dialer } from './dialer.ts';
import { endToEndHeaders, forwardedHeaders } from './forwarding.ts';
import type { UpgradeTarget } from './outbound.ts';
import { openRequest } from './send-request.ts';
import type { SpdyTranslation } from './spdy-translation.ts';

interface Backend extends UpgradeTarget {
  /** Without a TLS client the connection is plain TCP. */
  readonly tls: TlsClient | undefined;
  /** The fallback if the backend rejects the client's WebSocket. */
  readonly translation?: SpdyTranslation | undefined;
}

/**
 * Forwards an upgrade request and, once the backend answers 101, pipes bytes both ways, so any protocol passes
 * (WebSocket, SPDY). It must not pipe earlier: on a connection that still speaks HTTP, the client's bytes would be
 * unauthorized requests under this server's certificate (CVE-2018-1002105).
 */
export function upgradeTo(
  request: ApiRequest,
  target: Backend,
  dialer: Dialer,
  clock: Clock,
  onFailure: (error: unknown) => void,
): UpgradeResponse {
  return {
    kind: 'upgrade',
    status: 101,
    headers: {},
    join: (client, clientHead) => {
      const failed = (error: Error): void => {
        if (client.destroyed) {
          return;
        }
        onFailure(error);
        client.end(badGateway(error, target));
      };
      const send = ({ method, headers, upgraded, rejected }: Attempt): void => {
        try {
          const backend = connectInTime(target, target.tls, dialer, clock);
          backend.once('error', failed);
          client.once('close', () => backend.destroy());
          const outgoing = openRequest('http', { createConnection: () => backend, method, path: target.path, headers });
          // A socket error, or a close without a response.
          outgoing.on('error', failed);
          outgoing.once('upgrade', (response, _connection, head) => {
            backend.off('error', failed);
            upgraded(response, backend, head);
          });
          outgoing.once('response', (response) => rejected(response, backend));
          outgoing.end();
        } catch (error) {
          // The cause may be a pod without a node, for instance, or an invalid port.
          failed(error as Error);
        }
      };
      const relay = (response: IncomingMessage, backend: Duplex): void => {
        const headers = { ...endToEndHeaders(response), connection: 'close' };
        client.write(responseHead(`${response.statusCode} ${response.statusMessage}`, headers));
        pipeline(response, client, () => backend.destroy());
      };
      const { translation } = target;
      send({
        method: request.method,
        headers: requestHeaders(request, target),
        upgraded: (response, backend, head) => {
          backend.once('error', (error) => {
            onFailure(error);
            client.destroy();
          });
          backend.once('close', () => client.end());
          client.write(responseHead(`101 ${response.statusMessage}`, response.rawHeaders));
          client.write(head);
          backend.write(clientHead);
          client.pipe(backend);
          backend.pipe(client);
        },
        rejected: (response, backend) => {
          if (translation === undefined) {
            return relay(response, backend);
          }
          response.destroy();
          if (client.destroyed) {
            return;
          }
          send({
            method: 'POST',
            headers: spdyHeaders(target, translation.spdyProtocol),
            upgraded: (_response, kubelet, head) => {
              kubelet.on('error', (error) => !client.destroyed && onFailure(error));
              kubelet.unshift(head);
              translation.join(client, clientHead, kubelet, onFailure);
            },
            rejected: relay,
          });
        },
      });
    },
  };
}

/** One request to the backend, on its own connection. */
interface Attempt {
  readonly method: string;
  readonly headers: Record<string, string | string[]>;
  upgraded(response: IncomingMessage, backend: Duplex, head: Buffer): void;
  rejected(response: IncomingMessage, backend: Duplex): void;
}

function spdyHeaders({ host, port }: UpgradeTarget, protocol: string): Record<string, string> {
  return {
    host: formatHostPort(host, port),
    connection: 'Upgrade',
    upgrade: 'SPDY/3.1',
    'x-stream-protocol-version': protocol,
    'content-length': '0',
  };
}

function requestHeaders(request: ApiRequest, target: Backend): Record<string, string | string[]> {
  // Bytes after the headers belong to the upgraded protocol.
  const { 'content-length': _length, ...headers } = forwardedHeaders(request);
  const protocols = headers['sec-websocket-protocol'];
  return {
    ...headers,
    ...(protocols !== undefined && { 'sec-websocket-protocol': protocols.map(withoutToken) }),
    // Offer only this protocol: given several, a kubelet would pick an older one that cannot close stdin.
    ...(target.translation !== undefined && { 'sec-websocket-protocol': target.translation.webSocketProtocol }),
    ...target.headers,
    host: formatHostPort(target.host, target.port),
    connection: 'Upgrade',
    upgrade: request.header('upgrade') ?? '',
  } as Record<string, string | string[]>;
}

/** Removes the bearer token that browser clients send as a WebSocket subprotocol. */
function withoutToken(protocols: string): string {
  return protocols
    .split(',')
    .map((part) => part.trim())
    .filter((part) => !part.startsWith(BEARER_PROTOCOL))
    .join(', ');
}

function badGateway(error: Error, { host, port }: UpgradeTarget): string {
  const message = `error dialing backend: ${inGoWording(error.message)} (${formatHostPort(host, port)})`;
  const body = JSON.stringify({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    code: 502,
  });
  return `HTTP/1.1 502 Bad Gateway\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`;
}
