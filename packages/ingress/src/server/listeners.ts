import { createServer, type IncomingMessage, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { type Clock, listenOn, tlsDefaults } from '@wherry/daemon';
import { HEAD_BYTES_MAX } from '../forward/headers.ts';
import type { CertificatePair } from '../tls/certificates.ts';
import type { RequestRouter } from './request-router.ts';

/** Longer than the idle timeout of common load balancers, so that no connection is closed while they send on it. */
const KEEP_ALIVE_MS = 75_000;
/** A request is aborted after this long without any traffic. A slow transfer is not limited. */
const IDLE_MS_MAX = 300_000;
const HTTP_OPTIONS = { shouldUpgradeCallback: isUpgrade, maxHeaderSize: HEAD_BYTES_MAX };

export interface ListenersOptions {
  readonly addresses: readonly string[];
  /** With 0 the kernel chooses the port, also for HTTPS. */
  readonly httpPort: number;
  readonly httpsPort: number;
  /** The limit applies to all listeners together. Further connections are closed at once. */
  readonly connectionsMax: number;
  readonly certificateFor: (serverName: string) => SecureContext;
  /** The certificate for clients without SNI. */
  readonly unnamedCertificate: () => CertificatePair;
  readonly router: RequestRouter;
  readonly clock: Clock;
  /** @default 5 minutes */
  readonly idleMsMax?: number;
}

interface BoundServer {
  readonly address: string;
  readonly port: number;
  readonly server: Server;
}

/** The HTTP and HTTPS listeners of each address. */
export class Listeners {
  readonly #servers: readonly BoundServer[];
  readonly #options: ListenersOptions;
  readonly #connections = new Set<Socket>();

  constructor(options: ListenersOptions) {
    this.#options = options;
    this.#servers = options.addresses.flatMap((address) => [
      { address, port: options.httpPort, server: createServer(HTTP_OPTIONS) },
      { address, port: options.httpsPort, server: this.#secure() },
    ]);
    for (const { server } of this.#servers) {
      this.#prepare(server);
    }
  }

  get connections(): number {
    return this.#connections.size;
  }

  /** The HTTP and HTTPS ports of each address. Valid after `listen`. */
  get ports(): readonly number[] {
    return this.#servers.map(({ server }) => (server.address() as AddressInfo).port);
  }

  /** @throws when a port cannot be bound */
  async listen(): Promise<void> {
    await Promise.all(this.#servers.map(({ address, port, server }) => listenOn(server, { host: address, port })));
  }

  /** Stops accepting and closes idle connections. Requests in progress get `graceMs` to finish. */
  async close(graceMs: number): Promise<void> {
    const closed = Promise.all(
      this.#servers.map(({ server }) => new Promise<void>((done) => server.close(() => done()))),
    );
    const timer = this.#options.clock.setTimer(graceMs, () => {
      // Includes upgraded connections, which the HTTP server no longer tracks.
      for (const socket of this.#connections) {
        socket.destroy();
      }
    });
    for (const { server } of this.#servers) {
      server.closeIdleConnections();
    }
    await closed;
    timer.cancel();
  }

  #secure(): Server {
    const server = createTlsServer({
      ALPNProtocols: ['http/1.1'],
      ...HTTP_OPTIONS,
      ...tlsDefaults(),
      SNICallback: (name, done) => done(null, this.#options.certificateFor(name.toLowerCase())),
    });
    // SNICallback is not called without SNI, so the server's default context is refreshed on each connection.
    let shown: CertificatePair | undefined;
    server.prependListener('connection', () => {
      const current = this.#options.unnamedCertificate();
      if (current !== shown) {
        server.setSecureContext({ ...tlsDefaults(), ...current });
      }
      shown = current;
    });
    return server;
  }

  #prepare(server: Server): void {
    const { router, connectionsMax, idleMsMax = IDLE_MS_MAX } = this.#options;
    server.keepAliveTimeout = KEEP_ALIVE_MS;
    // An upload has no time limit. The timeout for request headers still applies.
    server.requestTimeout = 0;
    // By default Node silently drops the headers after the first thousand.
    server.maxHeadersCount = 0;
    server.timeout = idleMsMax;
    server.on('connection', (socket) => {
      this.#connections.add(socket);
      socket.once('close', () => this.#connections.delete(socket));
      if (this.#connections.size > connectionsMax) {
        socket.destroy();
      }
    });
    server.on('request', (request, response) => {
      void router.handle(request, response);
    });
    server.on('upgrade', (request, socket: Socket, head) => {
      // An upgraded connection may be idle indefinitely.
      socket.setTimeout(0);
      void router.upgrade(request, socket, head);
    });
    server.on('tlsClientError', (_, socket) => socket.destroy());
  }
}

/** Some clients offer h2c with every request. Ignoring the offer lets the request proceed as HTTP/1.1. */
function isUpgrade({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() !== 'h2c';
}
