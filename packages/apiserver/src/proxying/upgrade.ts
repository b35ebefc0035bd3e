import { request as httpRequest, type IncomingMessage } from 'node:http';
import { type Duplex, pipeline } from 'node:stream';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { ApiRequest, UpgradeResponse } from '../request/exchange.ts';
import type { Destination, Dialer } from './dialer.ts';
import { forwardedHeaders, isOfConnection } from './forwarding.ts';
import type { SpdyTranslation } from './spdy-translation.ts';

const CONNECT_MS_MAX = 10_000;

/** What the other side of a joined connection is told. */
export interface UpgradeTarget extends Destination {
  /** Path and query. */
  readonly path: string;
  /** Undefined: plain TCP. */
  readonly tls:
    | {
        readonly cert?: string;
        readonly key?: string;
        readonly ca?: string;
        readonly rejectUnauthorized?: boolean;
        readonly servername?: string;
      }
    | undefined;
  /** Added to the client's own. */
  readonly headers?: Readonly<Record<string, readonly string[]>>;
  /** What is tried next if the target refuses the client's WebSocket. */
  readonly translation?: SpdyTranslation | undefined;
}

/**
 * Joins the client's connection to the target's: the request is sent again there, and once the target has agreed to leave
 * HTTP, bytes go both ways unread. So whatever the two agree on (WebSocket with any channel protocol, SPDY) passes.
 * Not before: where HTTP goes on, the client's bytes would be further requests, with our certificate and seen by nobody.
 */
export function upgradeTo(
  request: ApiRequest,
  target: UpgradeTarget,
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
        if (client.destroyed) return;
        onFailure(error);
        client.end(badGateway(error, target));
      };
      const send = ({ method, headers, upgraded, refused }: Attempt): void => {
        try {
          const backend = connect(target, dialer, clock);
          backend.once('error', failed);
          client.once('close', () => backend.destroy());
          const outgoing = httpRequest({ createConnection: () => backend, method, path: target.path, headers });
          // Told by the connection itself, or that it ended without an answer.
          outgoing.on('error', failed);
          outgoing.once('upgrade', (answer, _connection, head) => {
            backend.off('error', failed);
            upgraded(answer, backend, head);
          });
          outgoing.once('response', (answer) => refused(answer, backend));
          outgoing.end();
        } catch (error) {
          // A pod that is on no node, a port that is none.
          failed(error as Error);
        }
      };
      const relay = (answer: IncomingMessage, backend: Duplex): void => {
        client.write(answerHead(answer, [...endToEnd(answer.rawHeaders), 'Connection', 'close']));
        pipeline(answer, client, () => backend.destroy());
      };
      const { translation } = target;
      send({
        method: request.method,
        headers: requestHeaders(request, target),
        upgraded: (answer, backend, head) => {
          backend.once('error', (error) => {
            onFailure(error);
            client.destroy();
          });
          backend.once('close', () => client.end());
          client.write(answerHead(answer, answer.rawHeaders));
          client.write(head);
          backend.write(clientHead);
          client.pipe(backend);
          backend.pipe(client);
        },
        refused: (answer, backend) => {
          if (translation === undefined) return relay(answer, backend);
          answer.destroy();
          if (client.destroyed) return;
          send({
            method: 'POST',
            headers: spdyHeaders(target, translation.spdyProtocol),
            upgraded: (_answer, kubelet, head) => {
              kubelet.on('error', (error) => !client.destroyed && onFailure(error));
              kubelet.unshift(head);
              translation.join(client, clientHead, kubelet, onFailure);
            },
            refused: relay,
          });
        },
      });
    },
  };
}

/** One request to the target, on a connection of its own. */
interface Attempt {
  readonly method: string;
  readonly headers: Record<string, string | string[]>;
  upgraded(answer: IncomingMessage, backend: Duplex, head: Buffer): void;
  refused(answer: IncomingMessage, backend: Duplex): void;
}

function connect(target: UpgradeTarget, dialer: Dialer, clock: Clock): Duplex {
  const backend = target.tls === undefined ? dialer.plain(target) : dialer.secure(target, target.tls);
  const patience = clock.setTimer(CONNECT_MS_MAX, () =>
    backend.destroy(new Error(`no connection in ${CONNECT_MS_MAX} ms`)),
  );
  backend.once(target.tls === undefined ? 'connect' : 'secureConnect', () => patience.cancel());
  backend.once('close', () => patience.cancel());
  return backend;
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

function requestHeaders(request: ApiRequest, target: UpgradeTarget): Record<string, string | string[]> {
  // What follows the request is for the other protocol.
  const { 'content-length': _length, ...headers } = forwardedHeaders(request);
  const protocols = headers['sec-websocket-protocol'];
  return {
    ...headers,
    ...(protocols !== undefined && { 'sec-websocket-protocol': protocols.map(withoutToken) }),
    // Of several protocols a kubelet would pick an older one, which cannot end stdin.
    ...(target.translation !== undefined && { 'sec-websocket-protocol': target.translation.webSocketProtocol }),
    ...target.headers,
    host: formatHostPort(target.host, target.port),
    connection: 'Upgrade',
    upgrade: request.header('upgrade') ?? '',
  } as Record<string, string | string[]>;
}

/** Browsers' clients put a bearer token among the WebSocket protocols; it stays here. */
function withoutToken(protocols: string): string {
  return protocols
    .split(',')
    .map((part) => part.trim())
    .filter((part) => !part.startsWith('base64url.bearer.authorization.k8s.io.'))
    .join(', ');
}

/** @param headers names and values in turn */
function answerHead({ statusCode, statusMessage }: IncomingMessage, headers: readonly string[]): string {
  const lines = [`HTTP/1.1 ${statusCode} ${statusMessage}`];
  for (let index = 0; index + 1 < headers.length; index += 2) lines.push(`${headers[index]}: ${headers[index + 1]}`);
  return `${lines.join('\r\n')}\r\n\r\n`;
}

function endToEnd(headers: readonly string[]): readonly string[] {
  return headers.filter((_, index) => !isOfConnection(headers[index - (index % 2)] ?? ''));
}

function badGateway(error: Error, { host, port }: UpgradeTarget): string {
  const body = JSON.stringify({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: `error dialing backend ${formatHostPort(host, port)}: ${error.message}`,
    code: 502,
  });
  return `HTTP/1.1 502 Bad Gateway\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`;
}
