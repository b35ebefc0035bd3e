import { type CertificateSource, type FaultInjector, isClosedByPeer, systemClock, TlsClient } from '@wherry/daemon';
import { omit } from '@wherry/formats';
import type { Agent } from 'undici';
import { ProxyDialer } from './proxy.ts';
import type { SharedConnections } from './shared-connections.ts';
import { type ApiResponse, CONNECT_TIMEOUT_MS, HEADERS_TIMEOUT_MS, type Transport } from './transport.ts';
import { requestWhole } from './whole-request.ts';

/** What a client proves its identity with. `followCredentials` gives the sources in the place of the fixed values. */
export interface ClientCredentials {
  /** `cert` and `key` are PEM. */
  readonly cert?: string;
  readonly key?: string;
  readonly token?: string;
  readonly certificateSource?: CertificateSource;
  /** Gives the token for each request. */
  readonly tokenSource?: () => string;
}

export interface ServerConnection extends ClientCredentials {
  /** The server's URL, for example `https://127.0.0.1:6443`. */
  readonly server: string;
  /** The CA bundle as PEM. */
  readonly ca?: string;
  /** Gives the CAs that are trusted now, in the place of `ca`. */
  readonly caSource?: () => string;
  /** Name expected in the server's certificate when it differs from the host of `server`. */
  readonly tlsServerName?: string;
  readonly insecureSkipTlsVerify?: boolean;
  /** The HTTP, HTTPS or SOCKS5 proxy through which the server is reached. The environment is not read. */
  readonly proxyUrl?: string | undefined;
  readonly userAgent?: string;
  /** Sent with every request. A list is sent as repeated headers. */
  readonly headers?: Readonly<Record<string, string | string[]>>;
  /**
   * Limit of HTTP/1.1 connections; further requests wait for a free one.
   * @default 512
   */
  readonly connectionsMax?: number;
  /** `Host.faults`: link faults then apply to this connection. */
  readonly faults?: FaultInjector | undefined;
}

/** A stream occupies a connection while it lasts: followed logs, and watches when HTTP/2 is unavailable. */
export const CONNECTIONS_MAX = 512;
/** Shorter than the server's keep-alive timeout, so that no request is sent on a connection that is being closed. */
export const KEEP_ALIVE_MS = 30_000;

/**
 * Sends requests over HTTP/1.1 with keep-alive. Watches and informers' lists share an HTTP/2 connection if the server
 * supports it. Each is loaded with its first request.
 */
export function undiciTransport(connection: ServerConnection, responseTimeoutMs = HEADERS_TIMEOUT_MS): Transport {
  const { faults, proxyUrl } = connection;
  const { origin, prefix } = splitServer(connection.server);
  const isTls = connection.server.startsWith('https:');
  const tls = new TlsClient(isTls ? connection : {});
  const proxy =
    proxyUrl === undefined ? undefined : new ProxyDialer(proxyUrl, { tls, faults, timeoutMs: CONNECT_TIMEOUT_MS });
  const isForwarded = !isTls && proxy?.isHttp === true;
  const options = {
    tls,
    proxy,
    faults,
    connectionsMax: connection.connectionsMax ?? CONNECTIONS_MAX,
    connectTimeoutMs: CONNECT_TIMEOUT_MS,
    responseTimeoutMs,
    keepAliveMs: KEEP_ALIVE_MS,
  };
  let agent: Promise<Agent> | undefined;
  /** Pools that close when their last request has ended. */
  const retired = new Set<Promise<Agent>>();
  let isClosed = false;
  let shared: Promise<SharedConnections> | undefined;
  const sharedOptions = {
    server: origin,
    tls,
    proxy,
    faults,
    clock: systemClock,
    headersTimeoutMs: responseTimeoutMs,
  };
  const proxyHeaders = isForwarded ? proxy.headers : undefined;
  const closeIdleConnections = (): void => {
    void shared?.then((connections) => connections.closeIdle());
    const old = agent;
    if (old === undefined || isClosed) {
      return;
    }
    agent = undefined;
    retired.add(old);
    // It fails only if the transport is closed meanwhile.
    const forget = () => retired.delete(old);
    old.then((pool) => pool.close()).then(forget, forget);
  };
  let trusted = connection.ca;
  return {
    async request(request) {
      const ca = connection.caSource?.() ?? trusted;
      if (ca !== trusted) {
        // The next connection is verified with the new CAs.
        trusted = ca;
        closeIdleConnections();
      }
      const { method, body, signal } = request;
      const path = (isForwarded ? origin : '') + prefix + request.path;
      const headers = Object.assign(headersOf(connection), proxyHeaders, request.headers);
      if (isTls && request.multiplexed === true && !isClosed) {
        // Most commands need no HTTP/2, which takes 15 ms to load.
        shared ??= import('./shared-connections.ts').then(
          (loaded) => new loaded.SharedConnections(sharedOptions),
          (error: unknown) => {
            // Loading fails at the limit of open files, and the next request must try it again.
            shared = undefined;
            throw error;
          },
        );
        const response = await (await shared).request({ ...request, path, headers });
        if (response !== undefined) {
          return response;
        }
      }
      if (isClosed) {
        throw new Error('The client is closed');
      }
      agent ??= import('./agent.ts').then(
        ({ createAgent }) => createAgent(options),
        (error: unknown) => {
          agent = undefined;
          throw error;
        },
      );
      // By default undici closes the connection after a DELETE with a body, which costs a TLS handshake.
      const sent = { origin, method, path, headers, body: body ?? null, reset: false };
      const pool = await agent;
      const send = async (): Promise<ApiResponse> => {
        if (request.whole === true) {
          return requestWhole(pool, { ...sent, bodyTimeout: responseTimeoutMs }, signal);
        }
        const response = await pool.request({ ...sent, signal: signal ?? null });
        return { status: response.statusCode, headers: response.headers, body: response.body };
      };
      if (method !== 'GET') {
        return send();
      }
      // The server may close a kept connection just as it is used again. undici does not tell whether it was kept.
      return send().catch((error: unknown) => (isClosedByPeer(error) && !isClosed ? send() : Promise.reject(error)));
    },
    closeIdleConnections,
    async close() {
      isClosed = true;
      (await shared)?.close();
      for (const pool of [agent, ...retired]) {
        await (await pool)?.destroy();
      }
    },
  };
}

/** A server behind a gateway has a path, as in https://example.com/clusters/a. */
export function splitServer(server: string): { readonly origin: string; readonly prefix: string } {
  const [, origin = server, prefix = ''] = /^(\w+:\/\/[^/]+)(.*?)\/?$/.exec(server) ?? [];
  return { origin, prefix };
}

/** The headers of a request that is sent now. */
export function headersOf(connection: ServerConnection): Record<string, string | string[]> {
  const { userAgent = 'wherry', headers } = connection;
  const all: Record<string, string | string[]> = { 'user-agent': userAgent, ...headers };
  const token = tokenOf(connection);
  if (token !== undefined) {
    all['authorization'] = `Bearer ${token}`;
  }
  return all;
}

export function tokenOf({ token, tokenSource }: ClientCredentials): string | undefined {
  return tokenSource?.() ?? token;
}

export function withoutCredentials(connection: ServerConnection): ServerConnection {
  return omit(connection, 'cert', 'key', 'token', 'certificateSource', 'tokenSource');
}
