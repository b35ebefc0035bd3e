// TLS clients that verify the server as Go does. Every client that trusts a server connects through one of these.
import { isIP, Socket } from 'node:net';
import { type ConnectionOptions, connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import { messageOf } from '@wherry/formats';
import { contextOptions, type OwnCertificate } from '../tls/options.ts';
import { poolOf, verifyPeer } from '../tls/verify-peer.ts';
import { systemClock } from './system-clock.ts';

/** As in a kubeconfig; `ca`, `cert` and `key` are PEM. */
export interface TlsSettings extends OwnCertificate {
  /** Without it, the machine's CAs are trusted. */
  readonly ca?: string | undefined;
  /** The name that the server's certificate must have, in place of the host's. */
  readonly tlsServerName?: string | undefined;
  readonly insecureSkipTlsVerify?: boolean | undefined;
}

/** The `code` of the error of a connection whose server is not trusted. */
export const UNTRUSTED_SERVER = 'ERR_TLS_UNTRUSTED_SERVER';

/** Parses keys and certificates once, which takes longer than a handshake. */
export class TlsClient {
  readonly #settings: TlsSettings;
  /** For a library that opens the socket itself. It verifies nothing, so pass the socket to `verify`. */
  readonly options: {
    readonly secureContext: SecureContext;
    readonly rejectUnauthorized: false;
    readonly servername?: string;
  };

  /** @throws Error with Go's message for a CA bundle or a pair that cannot be used */
  constructor(settings: TlsSettings, context: Pick<ConnectionOptions, 'minVersion' | 'ecdhCurve'> = {}) {
    const { ca, tlsServerName = '' } = settings;
    if (ca) poolOf(ca);
    this.#settings = settings;
    this.options = {
      secureContext: createSecureContext({ ...contextOptions(settings), ...context }),
      rejectUnauthorized: false,
      // SNI cannot carry an IP address.
      ...(tlsServerName !== '' && { servername: isIP(tlsServerName) === 0 ? tlsServerName : '' }),
    };
  }

  connect(options: ConnectionOptions & { readonly host: string }): TLSSocket {
    const { host } = options;
    return this.verify(connect({ ...(isIP(host) === 0 && { servername: host }), ...options, ...this.options }), host);
  }

  /** Wraps undici's `buildConnector(options)`, whose connector returns its socket though its type does not say so. */
  connector<Target extends { readonly hostname: string }, Done>(
    connect: (target: Target, done: Done) => unknown,
  ): (target: Target, done: Done) => void {
    return (target, done) => {
      const socket = connect(target, done);
      if (!(socket instanceof Socket))
        throw new Error(`Cannot verify ${target.hostname}: the connector gave no socket`);
      if (socket instanceof TLSSocket) this.verify(socket, target.hostname);
    };
  }

  /**
   * Lets a new socket emit `secureConnect` only if its server is trusted, and destroys it otherwise. Node does its own
   * check at the same point, before anything that was written is sent.
   */
  verify(socket: TLSSocket, host: string): TLSSocket {
    if (this.#settings.insecureSkipTlsVerify) return socket;
    const emit = socket.emit.bind(socket) as (...event: unknown[]) => boolean;
    // A listener could not keep the event from the other listeners.
    socket.emit = (event: string | symbol, ...values: unknown[]): boolean => {
      // A session is resumed without a check, so that of a server that is not trusted must not be kept.
      if (event === 'session') return false;
      if (event !== 'secureConnect') return emit(event, ...values);
      const problem = socket.isSessionReused() ? undefined : this.#problem(socket, host);
      if (problem !== undefined) {
        socket.destroy(Object.assign(new Error(`tls: ${problem}`), { code: UNTRUSTED_SERVER }));
        return false;
      }
      Reflect.deleteProperty(socket, 'emit');
      return emit(event, ...values);
    };
    return socket;
  }

  #problem(socket: TLSSocket, host: string): string | undefined {
    const { ca = '', tlsServerName } = this.#settings;
    try {
      return verifyPeer(socket, ca, tlsServerName || host, systemClock.now())
        ? undefined
        : 'received empty certificates message';
    } catch (error) {
      return `failed to verify certificate: ${messageOf(error)}`;
    }
  }
}
