import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { formatHostPort, messageOf } from '@wherry/formats';
import { refusePlainHttp } from '../tls/alert.ts';
import { type OwnCertificate, serverOptions } from '../tls/options.ts';
import type { TlsPolicy } from '../tls/policy.ts';
import { readPeerCertificates } from '../tls/verify-peer.ts';
import type { Health } from './health.ts';
import { closerOf, listenHost, listenOn } from './listen.ts';
import type { Metrics } from './metrics.ts';
import { listenOnPrivateSocket } from './private-socket.ts';
import type { ZPages } from './z-pages.ts';

export interface OpsServerOptions {
  readonly host: string;
  /** 0 lets the system choose; see `OpsServer.address`. */
  readonly port: number;
  readonly health: Health;
  /** Without metrics, only health is served. */
  readonly metrics: Metrics | undefined;
  readonly zPages?: ZPages | undefined;
  /** PEM texts. Without them the server uses plain HTTP. */
  readonly tls?: {
    readonly cert: string;
    readonly key: string;
    /** Requests client certificates of this CA without requiring them. Handlers read them from the socket. */
    readonly clientCa?: string;
    /** Clients that `refuse` is not asked about may also use plain HTTP on the same port. */
    readonly alsoPlain?: boolean;
    /** Requests client certificates also without `clientCa`, for a CA that is known only later. */
    readonly requestsCertificates?: boolean;
    readonly policy?: TlsPolicy;
    /** Gets a function that serves new connections with another certificate. */
    readonly follow?: (useCertificate: (pair: OwnCertificate) => void) => void;
  };
  /**
   * Asked about each request that does not come from loopback.
   * @returns undefined to allow it
   */
  readonly refuse?: (
    request: IncomingMessage,
    path: string,
  ) => Promise<{ readonly code: number; readonly message: string } | undefined>;
  /** `refuse` is asked about requests from loopback too, as upstream. */
  readonly distrustsLoopback?: boolean;
  /** Handles other paths, which otherwise return 404. */
  readonly extra?: RequestListener;
}

export interface OpsServer {
  readonly address: AddressInfo;
  close(): Promise<void>;
}

/** The content type of the record that begins a TLS connection (RFC 8446, 5.1). */
const TLS_HANDSHAKE = 22;

const OPS_PATHS: readonly string[] = ['/healthz', '/livez', '/metrics', '/readyz'];

/** Serves `/healthz`, `/livez`, `/readyz`, `/metrics`, `/flagz` and `/statusz` of a daemon. */
export async function startOpsServer(options: OpsServerOptions): Promise<OpsServer> {
  const listener = listenerOf(options);
  const { host, port, tls } = options;
  const server: Server = tls ? tlsServer(tls, listener) : createServer(listener);
  if (tls?.alsoPlain) {
    acceptPlain(server, options.refuse === undefined ? () => true : isLoopback);
  }
  const close = closerOf(server);
  const address = await listenOn(server, { port, host: listenHost(host) }, formatHostPort(host, port));
  return { address, close };
}

/**
 * Serves a daemon's health checks on a Unix socket that only its owner can open.
 * @returns a function that closes the server
 */
export function startHealthSocket(path: string, health: Health): Promise<() => Promise<void>> {
  return listenOnPrivateSocket(createServer(listenerOf({ health, metrics: undefined })), path);
}

function tlsServer(tls: NonNullable<OpsServerOptions['tls']>, listener: RequestListener): Server {
  const optionsOf = (pair: OwnCertificate) => ({ ...serverOptions(pair, [tls.clientCa]), ...tls.policy });
  const server = createTlsServer(
    { ...optionsOf(tls), ...(tls.requestsCertificates && { requestCert: true }) },
    listener,
  );
  server.prependListener('secureConnection', readPeerCertificates);
  server.prependListener('tlsClientError', refusePlainHttp);
  tls.follow?.((pair) => server.setSecureContext(optionsOf(pair)));
  return server;
}

type Handling = Omit<OpsServerOptions, 'host' | 'port' | 'tls'>;

function listenerOf(options: Handling): RequestListener {
  return (request, response) => {
    handle(options, request, response).catch((error: unknown) => {
      if (!response.headersSent) {
        response.writeHead(500);
      }
      response.end(messageOf(error));
    });
  };
}

const isLoopback = ({ remoteAddress = '' }: Socket): boolean => /^(::ffff:)?127\.|^::1$/.test(remoteAddress);

/** Tells TLS from HTTP by a connection's first byte. An HTTPS server reads requests from what `secureConnection` gives it. */
function acceptPlain(server: Server, isAllowed: (socket: Socket) => boolean): void {
  const [handshake] = server.listeners('connection');
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    const startTls = () => handshake?.call(server, socket);
    if (!isAllowed(socket)) {
      startTls();
      return;
    }
    const drop = () => socket.destroy();
    socket.on('error', drop);
    socket.setTimeout(server.headersTimeout, drop);
    socket.once('readable', () => {
      const first: Buffer | null = socket.read(1);
      if (first === null) {
        drop();
        return;
      }
      // A timeout of 0 removes the timer and this listener.
      socket.setTimeout(0, drop);
      socket.unshift(first);
      if (first[0] === TLS_HANDSHAKE) {
        startTls();
      } else {
        server.emit('secureConnection', socket);
      }
    });
  });
}

async function handle(options: Handling, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const url = new URL(request.url ?? '/', 'http://daemon');
  const isTrusted = !options.distrustsLoopback && isLoopback(request.socket);
  const refusal = isTrusted ? undefined : await options.refuse?.(request, url.pathname);
  if (refusal !== undefined) {
    response.writeHead(refusal.code, { 'content-type': 'text/plain; charset=utf-8' }).end(`${refusal.message}\n`);
    return;
  }
  if (options.metrics !== undefined && (url.pathname === '/metrics' || url.pathname === '/metrics/slis')) {
    const { registry } = options.metrics;
    response.setHeader('content-type', registry.contentType);
    response.end(url.pathname === '/metrics' ? await registry.metrics() : options.health.slis());
    return;
  }
  const page = options.zPages?.answer(url.pathname, request.headers.accept, OPS_PATHS);
  if (page !== undefined) {
    response.writeHead(page.status, { 'content-type': page.contentType }).end(page.body);
    return;
  }
  const health = await options.health.answer(
    url.pathname,
    url.searchParams.has('verbose'),
    url.searchParams.getAll('exclude'),
  );
  if (health !== undefined) {
    response.writeHead(health.status, {
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
    });
    response.end(health.body);
  } else if (options.extra !== undefined) {
    options.extra(request, response);
  } else {
    response.writeHead(404);
    response.end('404 page not found\n');
  }
}
