// Upstream: k8s.io/client-go/transport/cert_rotation.go, and cachingCertificateLoader in transport.go.

import type { Duplex } from 'node:stream';
import { type CertificateSource, type Host, keepReloading, loadKeyPair, type PemPair, readText } from '@wherry/daemon';
import { explaining, getOrInsert } from '@wherry/formats';
import { clientRules } from '../rules/mitigations.ts';

/**
 * A client certificate and its key that another process replaces. They are read when the client connects, and every five
 * minutes. A new pair closes the connections of the old one, since a server sees a certificate only in the handshake.
 */
export class ClientCertificate implements CertificateSource {
  readonly #certPath: string;
  readonly #keyPath: string;
  readonly #logger: Host['logger'];
  /** The open connections, by their server. */
  readonly #sockets = new Map<string, Set<Duplex>>();
  /** The texts of the last pair that could be used. */
  #pair: PemPair | undefined;

  constructor(certPath: string, keyPath: string, host: Pick<Host, 'clock' | 'logger' | 'scope' | 'mitigations'>) {
    this.#certPath = certPath;
    this.#keyPath = keyPath;
    this.#logger = host.logger;
    const reloading = {
      name: `client certificate ${certPath}`,
      everyMs: clientRules(host).certificateReloadMs,
      reload: () => this.#load(),
      report: (error: unknown) => host.logger.warn({ err: error }, 'Loading client cert failed'),
    };
    keepReloading(reloading, host);
  }

  /**
   * client-go has one HTTP/2 connection to a server where Wherry has a pool. So only the first connection of a pool
   * reads the files, and the others present what that one has presented.
   */
  pairFor(server: string): PemPair {
    return this.#sockets.has(server) && this.#pair !== undefined ? this.#pair : this.#load();
  }

  track(server: string, socket: Duplex): void {
    const sockets = getOrInsert(this.#sockets, server, () => new Set());
    sockets.add(socket);
    socket.once('close', () => {
      sockets.delete(socket);
      if (sockets.size === 0) {
        this.#sockets.delete(server);
      }
    });
  }

  #load(): PemPair {
    const previous = this.#pair;
    const pair = { cert: readText(this.#certPath), key: readText(this.#keyPath) };
    if (pair.cert === previous?.cert && pair.key === previous.key) {
      return previous;
    }
    explaining(`${this.#certPath}, ${this.#keyPath}`, () => loadKeyPair(pair.cert, pair.key));
    this.#pair = pair;
    if (previous !== undefined) {
      this.#closeAll();
    }
    return pair;
  }

  #closeAll(): void {
    this.#logger.info(
      { path: this.#certPath },
      'Certificate rotation detected, shutting down client connections to start using new credentials',
    );
    for (const sockets of this.#sockets.values()) {
      for (const socket of sockets) {
        socket.destroy();
      }
    }
  }
}
