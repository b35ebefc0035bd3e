import { connect, createSecureContext } from 'node:tls';
import type { FaultInjector } from '@wherry/daemon';
import { Agent, type buildConnector } from 'undici';
import { SharedConnections, type TlsOptions } from './shared-connections.ts';
import { connectionError, type Transport } from './transport.ts';

export interface ServerConnection {
  /** For example `https://127.0.0.1:6443`. */
  readonly server: string;
  /** PEM texts. */
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly token?: string;
  /** Name expected in the server's certificate when it differs from the host of `server`. */
  readonly tlsServerName?: string;
  readonly insecureSkipTlsVerify?: boolean;
  readonly userAgent?: string;
  /** Sockets to the server, besides the shared ones; further requests wait for one. @default 512 */
  readonly connectionsMax?: number;
  /** `Host.faults`: link faults then apply to this connection. */
  readonly faults?: FaultInjector | undefined;
}

/** Each stream has a socket for as long as it lasts: logs that are followed, and watches where there is no HTTP/2. */
const CONNECTIONS_MAX = 512;
const CONNECT_TIMEOUT_MS = 10_000;
/** How long a response may take to begin, and to go on; the server itself answers 504 after 60 s. */
const HEADERS_TIMEOUT_MS = 65_000;
/** Idle sockets are given up before the server's own keep-alive limit, so no request meets a closing one. */
const KEEP_ALIVE_MS = 30_000;

/**
 * HTTP/1.1 with keep-alive over TLS for requests: cheaper each in undici than its HTTP/2. Watches, and the lists before
 * them, share a connection of HTTP/2 when the server speaks it.
 */
export function undiciTransport(connection: ServerConnection, answerMsMax = HEADERS_TIMEOUT_MS): Transport {
  const { faults } = connection;
  const tls = tlsOptions(connection);
  const agent = new Agent({
    connections: connection.connectionsMax ?? CONNECTIONS_MAX,
    allowH2: false,
    pipelining: 1,
    headersTimeout: answerMsMax,
    bodyTimeout: 0,
    keepAliveTimeout: KEEP_ALIVE_MS,
    connect:
      faults === undefined
        ? { ...tls, timeout: CONNECT_TIMEOUT_MS, keepAlive: true, keepAliveInitialDelay: 15_000 }
        : breakable(tls, faults),
  });
  const shared = new SharedConnections({
    server: connection.server,
    tls,
    faults,
    connectTimeoutMs: CONNECT_TIMEOUT_MS,
    headersTimeoutMs: answerMsMax,
  });
  const fixed: Record<string, string> = { 'user-agent': connection.userAgent ?? 'wherry' };
  if (connection.token !== undefined) fixed['authorization'] = `Bearer ${connection.token}`;
  const isTls = connection.server.startsWith('https:');
  return {
    async request(request) {
      const { method, path, body, signal } = request;
      const headers = { ...fixed, ...request.headers };
      if (isTls && request.multiplexed === true) {
        const response = await shared.get({ ...request, headers });
        if (response !== undefined) return response;
      }
      const response = await agent.request({
        origin: connection.server,
        method,
        path,
        headers,
        // Else undici closes the connection after a DELETE with a body, and each deletion costs a TLS handshake.
        ...(method === 'DELETE' ? { reset: false } : {}),
        ...(body === undefined ? {} : { body }),
        ...(request.whole === true ? { bodyTimeout: answerMsMax } : {}),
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

/** Connections that the failure lab can reach, in place of undici's own. */
function breakable(tls: TlsOptions, faults: FaultInjector): buildConnector.connector {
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

/** Certificates are read once: a context for each connection would cost 40 KB and half a millisecond. */
function tlsOptions(connection: ServerConnection): TlsOptions {
  const { ca, cert, key, tlsServerName, insecureSkipTlsVerify } = connection;
  if (!connection.server.startsWith('https:')) return {};
  return {
    secureContext: createSecureContext({
      ...(ca === undefined ? {} : { ca }),
      ...(cert === undefined ? {} : { cert }),
      ...(key === undefined ? {} : { key }),
    }),
    rejectUnauthorized: insecureSkipTlsVerify !== true,
    ...(tlsServerName === undefined ? {} : { servername: tlsServerName }),
  };
}
