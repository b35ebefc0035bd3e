import { connect, createSecureContext } from 'node:tls';
import type { FaultInjector } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import { Agent, type buildConnector } from 'undici';
import { SharedConnections, type TlsOptions } from './shared-connections.ts';
import { connectionError, type Transport } from './transport.ts';

export interface ServerConnection {
  /** For example `https://127.0.0.1:6443`. */
  readonly server: string;
  /** `ca`, `cert` and `key` are PEM. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly token?: string;
  /** Name expected in the server's certificate when it differs from the host of `server`. */
  readonly tlsServerName?: string;
  readonly insecureSkipTlsVerify?: boolean;
  readonly userAgent?: string;
  /** Sent with every request. A list is sent as repeated headers. */
  readonly headers?: Readonly<Record<string, string | string[]>>;
  /** Limit of HTTP/1.1 connections; further requests wait for a free one. @default 512 */
  readonly connectionsMax?: number;
  /** `Host.faults`: link faults then apply to this connection. */
  readonly faults?: FaultInjector | undefined;
}

/** A stream occupies a connection while it lasts: followed logs, and watches when HTTP/2 is unavailable. */
const CONNECTIONS_MAX = 512;
const CONNECT_TIMEOUT_MS = 10_000;
/** Timeout for response headers and for a pause in a body. The server itself responds with 504 after 60 s. */
const HEADERS_TIMEOUT_MS = 65_000;
/** Shorter than the server's keep-alive timeout, so that no request is sent on a connection that is being closed. */
const KEEP_ALIVE_MS = 30_000;

/**
 * Sends requests over HTTP/1.1 with keep-alive, which costs less CPU in undici than HTTP/2. Watches and informers'
 * lists share an HTTP/2 connection if the server supports it.
 */
export function undiciTransport(connection: ServerConnection, responseTimeoutMs = HEADERS_TIMEOUT_MS): Transport {
  const { faults } = connection;
  const tls = tlsOptions(connection);
  const agent = new Agent({
    connections: connection.connectionsMax ?? CONNECTIONS_MAX,
    allowH2: false,
    pipelining: 1,
    headersTimeout: responseTimeoutMs,
    bodyTimeout: 0,
    keepAliveTimeout: KEEP_ALIVE_MS,
    connect:
      faults === undefined
        ? { ...tls, timeout: CONNECT_TIMEOUT_MS, keepAlive: true, keepAliveInitialDelay: 15_000 }
        : faultInjectingConnector(tls, faults),
  });
  const shared = new SharedConnections({
    server: connection.server,
    tls,
    faults,
    connectTimeoutMs: CONNECT_TIMEOUT_MS,
    headersTimeoutMs: responseTimeoutMs,
  });
  const defaultHeaders: Record<string, string | string[]> = {
    'user-agent': connection.userAgent ?? 'wherry',
    ...connection.headers,
  };
  if (connection.token !== undefined) defaultHeaders['authorization'] = `Bearer ${connection.token}`;
  const isTls = connection.server.startsWith('https:');
  return {
    async request(request) {
      const { method, path, body, signal } = request;
      const headers = { ...defaultHeaders, ...request.headers };
      if (isTls && request.multiplexed === true) {
        const response = await shared.get({ ...request, headers });
        if (response !== undefined) return response;
      }
      const response = await agent.request({
        origin: connection.server,
        method,
        path,
        headers,
        // By default undici closes the connection after a DELETE with a body, which costs a TLS handshake per deletion.
        ...(method === 'DELETE' ? { reset: false } : {}),
        ...(body === undefined ? {} : { body }),
        ...(request.whole === true ? { bodyTimeout: responseTimeoutMs } : {}),
        ...(signal === undefined ? {} : { signal }),
      });
      return { status: response.statusCode, headers: response.headers, body: response.body };
    },
    async close() {
      shared.close();
      await agent.destroy();
    },
  };
}

/** Replaces undici's connector with one whose sockets are subject to injected link faults. */
function faultInjectingConnector(tls: TlsOptions, faults: FaultInjector): buildConnector.connector {
  return ({ hostname, port }, done) => {
    const target = { host: hostname, port: Number(port || 443) };
    const socket = connect({ ...tls, ...target, socket: faults.connect(target), ALPNProtocols: ['http/1.1'] });
    socket.setTimeout(CONNECT_TIMEOUT_MS, () =>
      socket.destroy(connectionError('ETIMEDOUT', `No connection in ${CONNECT_TIMEOUT_MS} ms`)),
    );
    const failed = (error: Error) => done(error, null);
    socket.once('error', failed);
    socket.once('secureConnect', () => {
      socket.off('error', failed);
      socket.setTimeout(0);
      done(null, socket);
    });
  };
}

/** Parses the certificates once per client: a secure context per connection costs memory and CPU. */
function tlsOptions(connection: ServerConnection): TlsOptions {
  const { ca, cert, key, tlsServerName, insecureSkipTlsVerify } = connection;
  if (!connection.server.startsWith('https:')) return {};
  return {
    secureContext: createSecureContext(withoutUndefined({ ca, cert, key })),
    rejectUnauthorized: insecureSkipTlsVerify !== true,
    ...(tlsServerName === undefined ? {} : { servername: tlsServerName }),
  };
}
