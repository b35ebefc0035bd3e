import { createServer, type IncomingMessage, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { CertificatePair } from '../tls/certificates.ts';
import type { RequestRouter } from './request-router.ts';

/** Longer than load balancers keep idle connections, so that none is closed while they send on it. */
const KEEP_ALIVE_MS = 75_000;
/** A request on which nothing moves for so long is given up; who talks slowly is not bothered. */
const SILENCE_MS_MAX = 300_000;

export interface DoorsOptions {
  readonly addresses: readonly string[];
  /** 0 lets the system choose, here and below. */
  readonly httpPort: number;
  readonly httpsPort: number;
  /** Of both doors together; more are closed at once. */
  readonly connectionsMax: number;
  readonly certificateFor: (serverName: string) => SecureContext | undefined;
  /** For clients that name no server. */
  readonly unnamedCertificate: () => CertificatePair | undefined;
  readonly router: RequestRouter;
  readonly clock: Clock;
  /** @default 5 minutes */
  readonly silenceMsMax?: number;
}

interface Door {
  readonly address: string;
  readonly port: number;
  readonly server: Server;
}

/** The two ports that clients come to, at each address. */
export class Doors {
  readonly #servers: readonly Door[];
  readonly #options: DoorsOptions;
  readonly #connections = new Set<Socket>();

  constructor(options: DoorsOptions) {
    this.#options = options;
    this.#servers = options.addresses.flatMap((address) => [
      { address, port: options.httpPort, server: createServer({ shouldUpgradeCallback: isUpgrade }) },
      { address, port: options.httpsPort, server: this.#secure() },
    ]);
    for (const { server } of this.#servers) this.#prepare(server);
  }

  get connections(): number {
    return this.#connections.size;
  }

  /** The ports for HTTP and HTTPS at each address, known once it listens. */
  get ports(): readonly number[] {
    return this.#servers.map(({ server }) => (server.address() as AddressInfo).port);
  }

  /** @throws when a port cannot be had */
  async listen(): Promise<void> {
    await Promise.all(
      this.#servers.map(
        ({ address, port, server }) =>
          new Promise<void>((resolve, reject) => {
            server.once('error', (cause) =>
              reject(new Error(`Cannot listen on ${formatHostPort(address, port)}: ${cause.message}`, { cause })),
            );
            server.listen(port, address, resolve);
          }),
      ),
    );
  }

  /** Takes no new connections and ends idle ones; what is under way has `graceMs`. */
  async close(graceMs: number): Promise<void> {
    const closed = Promise.all(
      this.#servers.map(({ server }) => new Promise<void>((done) => server.close(() => done()))),
    );
    const timer = this.#options.clock.setTimer(graceMs, () => {
      // Also those that speak another protocol by now, which a server no longer knows.
      for (const socket of this.#connections) socket.destroy();
    });
    for (const { server } of this.#servers) server.closeIdleConnections();
    await closed;
    timer.cancel();
  }

  #secure(): Server {
    const server = createTlsServer({
      ALPNProtocols: ['http/1.1'],
      shouldUpgradeCallback: isUpgrade,
      SNICallback: (name, done) => {
        const context = this.#options.certificateFor(name.toLowerCase());
        if (context === undefined) done(new Error(`no certificate for ${name}`));
        else done(null, context);
      },
    });
    // Nobody is asked about a client that names no server: it gets what the server has when it connects.
    let shown: CertificatePair | undefined;
    server.prependListener('connection', () => {
      const current = this.#options.unnamedCertificate();
      if (current !== shown) server.setSecureContext({ ...current });
      shown = current;
    });
    return server;
  }

  #prepare(server: Server): void {
    const { router, connectionsMax, silenceMsMax = SILENCE_MS_MAX } = this.#options;
    server.keepAliveTimeout = KEEP_ALIVE_MS;
    // An upload may take as long as it takes; its head may not.
    server.requestTimeout = 0;
    server.timeout = silenceMsMax;
    server.on('connection', (socket) => {
      this.#connections.add(socket);
      socket.once('close', () => this.#connections.delete(socket));
      if (this.#connections.size > connectionsMax) socket.destroy();
    });
    server.on('request', (request, response) => void router.handle(request, response));
    server.on('upgrade', (request, socket: Socket, head) => {
      // From here on both ends may be silent for as long as they like.
      socket.setTimeout(0);
      void router.upgrade(request, socket, head);
    });
    server.on('tlsClientError', (_, socket) => socket.destroy());
  }
}

/** Some clients offer HTTP/2 with every request; who does not take that up answers as always. */
function isUpgrade({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() !== 'h2c';
}
