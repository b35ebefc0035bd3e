import type { IncomingMessage, Server } from 'node:http';
import {
  createSecureServer,
  type Http2SecureServer,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TlsOptions } from 'node:tls';
import {
  type Clock,
  closeOnReset,
  closerOf,
  endOfTurn,
  type Logger,
  readPeerCertificates,
  refusePlainHttp,
  serverOptions,
  type TlsPolicy,
} from '@wherry/daemon';
import { HEADER_BYTES_MAX } from '@wherry/formats';
import type { Handle } from '../request/exchange.ts';
import { createApp } from './app.ts';
import { serveHttp2 } from './http2.ts';
import { holdConnections, listenOnAll, sharedPort, socketOptions } from './listeners.ts';
import type { ClientAuthorities } from './peer.ts';
import { quickShutdown, type Shutdown } from './shutdown.ts';
import { ResponseSender } from './streams.ts';
import { serveUpgrade } from './upgrade.ts';

export interface ServerOptions {
  readonly handle: Handle;
  /** One address, or several separated by commas. */
  readonly host: string;
  readonly port: number;
  /** The certificate and the key are PEM texts. */
  readonly certificate: string;
  readonly key: string;
  /** Read for each request, so they may change. */
  readonly authorities: ClientAuthorities;
  readonly tlsPolicy?: TlsPolicy;
  /** The limit of concurrent streams on each HTTP/2 connection; 0 stands for the default. */
  readonly streamsMax?: number;
  /** Until this resolves, the port is bound and clients wait in their handshake. */
  readonly opens?: Promise<void>;
  /** Resolves before `opens`, when the store has answered. A simulated server binds its port only then. */
  readonly hasStore?: Promise<void>;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called for each failed TLS handshake. */
  readonly onHandshakeError: () => void;
}

/** Streams one HTTP/2 connection may have open (Go's default). */
const STREAMS_PER_CONNECTION_MAX = 250;
const SESSION_MEGABYTES_MAX = 64;
/** A client resets a stream whenever it ends a watch. Node's default closes the connection after 1,000, or 33 a second. */
const RESETS_AT_ONCE_MAX = 10_000;
const RESETS_PER_SECOND_MAX = 1_000;
const CONNECTIONS_MAX = 20_000;
/** Upstream's idle timeout, which clients that keep connections open rely on. */
const IDLE_MS_MAX = 90_000;
const SWEEP_EVERY_MS = 50;

/** HTTP/2 and HTTP/1.1 on one TLS port. */
export class HttpServer {
  readonly address: AddressInfo;
  /** Stops accepting connections and requests, and waits for those in progress. By default it ends the watches. */
  readonly close: (shutdown?: Shutdown) => Promise<void>;
  /** Serves new connections with another certificate. It throws for a pair that cannot be used. */
  readonly useCertificate: (certificate: string, key: string) => void;

  private constructor(address: AddressInfo, close: HttpServer['close'], useCertificate: HttpServer['useCertificate']) {
    this.address = address;
    this.close = close;
    this.useCertificate = useCertificate;
  }

  static async listen(given: ServerOptions): Promise<HttpServer> {
    const handle: Handle = (request, signal) => endOfTurn().then(() => given.handle(request, signal));
    const options = { ...given, handle };
    const { authorities, logger } = options;
    const drain = new AbortController();
    const sender = new ResponseSender(options.clock);
    // The HTTP/2 server takes these as properties only, though they are options of Node's HTTP/1.
    const http1 = {
      shouldUpgradeCallback: isUpgrade,
      maxHeaderSize: HEADER_BYTES_MAX,
      // Node's default drops the headers after the first thousand, and reports nothing.
      maxHeadersCount: 0,
      // A proxied upload may take any time. Other requests have their deadline.
      requestTimeout: 0,
      keepAliveTimeout: IDLE_MS_MAX,
    };
    const server = Object.assign(secureServer(options), http1);
    if (options.opens !== undefined) {
      holdConnections(server, options.opens);
    }
    const destroy = closerOf(server);
    const app = createApp({
      handle,
      sender,
      logger,
      authorities,
      serverFactory: (listener) => server.on('request', listener as never) as never,
    });
    // After the 'request' listener, whose addition makes Node install its compatibility layer.
    useNativeStreams(server, options, sender, drain.signal);
    server.prependListener('secureConnection', readPeerCertificates);
    server.prependListener('tlsClientError', refusePlainHttp);
    server.on('tlsClientError', (error) => {
      options.onHandshakeError();
      logger.debug({ err: error }, 'TLS handshake failed');
    });
    server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
      serveUpgrade(handle, authorities, request, socket, head, drain.signal, logger);
    });
    const [host = '', ...others] = options.host.split(',');
    const address = await sharedPort(host, options.port);
    const otherAddresses = await Promise.all(others.map((other) => sharedPort(other, address.port)));
    await app.listen(address);
    const closeOthers = await listenOnAll(server, [address, ...otherAddresses], CONNECTIONS_MAX);
    const close: HttpServer['close'] = async (shutdown = quickShutdown) => {
      drain.abort(new Error('the server is shutting down'));
      sender.endStreams(shutdown);
      const closed = Promise.all([app.close(), closeOthers()]);
      await awaitConnections(closed, server, destroy, shutdown.graceMs, options);
    };
    return new HttpServer(server.address() as AddressInfo, close, (certificate, key) =>
      server.setSecureContext(tlsOptions({ ...options, certificate, key })),
    );
  }
}

/** Waits for `closed`. Node closes only the HTTP/1.1 connections that are idle at first, so this closes the others. */
async function awaitConnections(
  closed: Promise<unknown>,
  server: Http2SecureServer,
  destroy: () => Promise<void>,
  graceMs: number,
  { clock, logger }: ServerOptions,
): Promise<void> {
  const sweep = (): void => {
    // With `allowHTTP1` the server has this method of HTTP/1.1 servers.
    (server as unknown as Server).closeIdleConnections();
    next = clock.setTimer(SWEEP_EVERY_MS, sweep);
  };
  let next = clock.setTimer(SWEEP_EVERY_MS, sweep);
  const deadline = clock.setTimer(graceMs, () => {
    logger.warn({}, 'closing the connections that outlasted the grace period');
    void destroy();
  });
  await closed;
  next.cancel();
  deadline.cancel();
}

/** Some clients offer h2c with every HTTP/1.1 request. The server ignores the offer and answers normally. */
function isUpgrade({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() !== 'h2c';
}

function tlsOptions({ certificate, key, authorities, tlsPolicy }: ServerOptions): TlsOptions {
  return {
    ...serverOptions({ cert: certificate, key }, Object.values(authorities)),
    ...tlsPolicy,
  };
}

function secureServer(options: ServerOptions): Http2SecureServer {
  return createSecureServer({
    allowHTTP1: true,
    ...tlsOptions(options),
    ...socketOptions,
    settings: {
      maxConcurrentStreams: options.streamsMax || STREAMS_PER_CONNECTION_MAX,
      initialWindowSize: 1024 * 1024,
      maxHeaderListSize: HEADER_BYTES_MAX,
    },
    // A client's watches share one connection; Node's default of 10 MB would make it refuse further streams.
    maxSessionMemory: SESSION_MEGABYTES_MAX,
    // HTTP/2 counts 32 bytes for each header.
    maxHeaderListPairs: HEADER_BYTES_MAX / 32,
    maxSendHeaderBlockLength: 2 * HEADER_BYTES_MAX,
    streamResetBurst: RESETS_AT_ONCE_MAX,
    streamResetRate: RESETS_PER_SECOND_MAX,
    // A proxied response may repeat any header. The types of Node.js lack this option, hence the spread.
    ...{ strictSingleValueFields: false },
  });
}

/** HTTP/2 streams bypass fastify and Node's compatibility layer, which cost CPU on every request (see DESIGN.md). */
function useNativeStreams(
  server: Http2SecureServer,
  { handle, authorities, clock, logger }: ServerOptions,
  sender: ResponseSender,
  drain: AbortSignal,
): void {
  server.removeAllListeners('stream');
  server.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, _flags: number, rawHeaders: string[]) =>
    serveHttp2(handle, authorities, stream, { headers, rawHeaders }, sender, logger),
  );
  server.on('session', (session) => {
    session.setLocalWindowSize?.(8 * 1024 * 1024);
    closeWhenIdle(session, clock);
    closeOnReset(session);
    const end = (): void => session.close();
    // A TLS handshake may end after the shutdown has begun.
    if (drain.aborted) {
      end();
    }
    drain.addEventListener('abort', end, { once: true });
    // Otherwise the signal would keep every closed session alive.
    session.on('close', () => drain.removeEventListener('abort', end));
  });
  server.on('sessionError', (error) => logger.debug({ err: error }, 'HTTP/2 session failed'));
}

/** Node's session timeout would also close a connection whose watches are merely quiet. */
function closeWhenIdle(session: ServerHttp2Session, clock: Clock): void {
  let open = 0;
  let wasUsed = false;
  const ended = (): void => {
    open--;
    wasUsed = true;
  };
  session.on('stream', (stream) => {
    open++;
    stream.on('close', ended);
  });
  const check = (): void => {
    if (open > 0 || wasUsed) {
      timer = clock.setTimer(IDLE_MS_MAX, check);
    } else {
      session.close();
    }
    wasUsed = false;
  };
  let timer = clock.setTimer(IDLE_MS_MAX, check);
  session.on('close', () => timer.cancel());
}
