// TLS clients that verify the server as Go does. Every client that trusts a server connects through one of these.
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { type ConnectionOptions, connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import { messageOf } from '@wherry/formats';
import { TlsAlerts } from '../tls/alert.ts';
import { contextOptions, type OwnCertificate } from '../tls/options.ts';
import { PeerKeyError } from '../tls/peer-keys.ts';
import { expiryOf, poolOf, verifyPeer } from '../tls/verify-peer.ts';
import { systemClock } from './system-clock.ts';

/** The TLS settings of a client, as in a kubeconfig; `ca`, `cert` and `key` are PEM. */
export interface TlsSettings extends OwnCertificate {
  /** Without `ca`, the machine's CAs are trusted. */
  readonly ca?: string | undefined;
  /** This takes the place of `ca`, for CAs that may change from one connection to the next. */
  readonly caSource?: (() => string) | undefined;
  /** The name that the server's certificate must have, in place of the host's. */
  readonly tlsServerName?: string | undefined;
  readonly insecureSkipTlsVerify?: boolean | undefined;
  /** This takes the place of `cert` and `key`. */
  readonly certificateSource?: CertificateSource | undefined;
}

/** A client certificate that may change from one connection to the next. */
export interface CertificateSource {
  /**
   * @returns the same object for as long as the pair is the same
   * @throws Error if there is no usable pair now
   */
  pairFor(server: string): OwnCertificate;
  /** Gets each connection that was opened with the last pair. */
  track(server: string, socket: Duplex): void;
}

/** The options for a library that opens the socket itself. They verify nothing. */
interface SocketOptions {
  readonly secureContext: SecureContext;
  readonly rejectUnauthorized: false;
  readonly servername?: string;
}

/** A TLS session with a server that was trusted. */
export interface TrustedSession {
  readonly bytes: Buffer;
  /** The earliest end in the server's chain. */
  readonly expiresAtMs: number;
}

interface Resumption {
  /** The session that the socket was opened with. */
  readonly offered: TrustedSession | undefined;
  keep(session: TrustedSession): void;
}

/** The `code` of the error of a connection whose server is not trusted. */
export const UNTRUSTED_SERVER = 'ERR_TLS_UNTRUSTED_SERVER';

const alerts = new TlsAlerts('client');

/** Parses keys and certificates once, which takes longer than a handshake. */
export class TlsClient {
  readonly #settings: TlsSettings;
  readonly #context: Pick<ConnectionOptions, 'minVersion' | 'ecdhCurve'>;
  /** The last pair of `certificateSource`, and the options that were built for it. */
  #current: { readonly pair: OwnCertificate; readonly options: SocketOptions } | undefined;
  /** These options lack the pair of `certificateSource`. Pass the socket to `verify`, or use `open`. */
  readonly options: SocketOptions;

  /** @throws Error with Go's message for a CA bundle or a pair that cannot be used */
  constructor(settings: TlsSettings, context: Pick<ConnectionOptions, 'minVersion' | 'ecdhCurve'> = {}) {
    const { ca, tlsServerName = '' } = settings;
    // The bundle is parsed now, so that a bad one is reported before the first connection.
    if (ca) {
      poolOf(ca);
    }
    this.#settings = settings;
    this.#context = context;
    this.options = {
      secureContext: createSecureContext({ ...contextOptions(settings), ...context }),
      rejectUnauthorized: false,
      // SNI cannot carry an IP address.
      ...(tlsServerName !== '' && { servername: isIP(tlsServerName) === 0 ? tlsServerName : '' }),
    };
  }

  /** With `options.socket`, a server that is not trusted gets an alert, which it can log. */
  connect(options: ConnectionOptions & { readonly host: string }): TLSSocket {
    const { host } = options;
    const serverName = isIP(host) === 0 ? { servername: host } : {};
    const socket = this.open(host, (own) => connect({ ...serverName, ...options, ...own }));
    const transport = options.socket;
    if (transport !== undefined) {
      socket.on('keylog', (line) => alerts.noteKey(line, socket));
      socket.once(UNTRUSTED_SERVER, () => alerts.send('badCertificate', socket, transport));
    }
    return socket;
  }

  /**
   * A verified connection with the client certificate that holds now.
   * @param create opens the socket with the given options
   */
  open(host: string, create: (options: SocketOptions) => TLSSocket): TLSSocket {
    const source = this.#settings.certificateSource;
    if (source === undefined) {
      return this.verify(create(this.options), host);
    }
    let options: SocketOptions;
    try {
      options = this.#optionsWith(source.pairFor(host));
    } catch (error) {
      return this.verify(failIfAsked(create(this.options), error), host);
    }
    const socket = create(options);
    source.track(host, socket);
    return this.verify(socket, host);
  }

  /** Whether a session may be resumed. One that is resumed keeps the certificates with which it began. */
  get mayResume(): boolean {
    return this.#settings.certificateSource === undefined && this.#settings.caSource === undefined;
  }

  /**
   * `open` for undici.
   * @param build its `buildConnector`, whose connector returns its socket though its type does not say so
   */
  connectorOf<Target extends { readonly hostname: string; readonly protocol?: string }, Done>(
    build: (options: SocketOptions) => (target: Target, done: Done) => unknown,
  ): (target: Target, done: Done) => void {
    return (target, done) => {
      if (target.protocol === 'http:') {
        build(this.options)(target, done);
        return;
      }
      this.open(target.hostname, (options) => {
        const socket = build(options)(target, done);
        if (socket instanceof TLSSocket) {
          return socket;
        }
        throw new Error(`Cannot verify ${target.hostname}: the connector gave no socket`);
      });
    };
  }

  /**
   * Lets a new socket emit `secureConnect` only if its server is trusted, and destroys it otherwise. Node does its own
   * check at the same point, before anything that was written is sent.
   * @param resumption without it no session is kept, as in client-go
   */
  verify(socket: TLSSocket, host: string, resumption?: Resumption): TLSSocket {
    if (this.#settings.insecureSkipTlsVerify) {
      return socket;
    }
    // Node and undici would resume a session also after its certificate has expired.
    socket.removeAllListeners('session');
    const emit = socket.emit.bind(socket) as (...event: unknown[]) => boolean;
    // A listener could not keep the event from the other listeners.
    socket.emit = (event: string | symbol, ...values: unknown[]): boolean => {
      if (event !== 'secureConnect') {
        return emit(event, ...values);
      }
      // A resumed session has no certificates to verify.
      const resumed = socket.isSessionReused() ? resumption?.offered : undefined;
      const verdict = resumed ?? this.#verdict(socket, host);
      if ('problem' in verdict) {
        emit(UNTRUSTED_SERVER);
        socket.destroy(Object.assign(new Error(verdict.problem), { code: UNTRUSTED_SERVER }));
        return false;
      }
      Reflect.deleteProperty(socket, 'emit');
      const { expiresAtMs } = verdict;
      if (resumption !== undefined) {
        socket.on('session', (bytes) => resumption.keep({ bytes, expiresAtMs }));
      }
      return emit(event, ...values);
    };
    return socket;
  }

  #optionsWith(pair: OwnCertificate): SocketOptions {
    if (this.#current?.pair !== pair) {
      const secureContext = createSecureContext({ ...contextOptions(pair), ...this.#context });
      this.#current = { pair, options: { ...this.options, secureContext } };
    }
    return this.#current.options;
  }

  #verdict(socket: TLSSocket, host: string): { readonly expiresAtMs: number } | { readonly problem: string } {
    const { ca = '', caSource, tlsServerName } = this.#settings;
    try {
      const chain = verifyPeer(socket, caSource?.() ?? ca, tlsServerName || host, systemClock.now());
      if (chain === undefined) {
        return { problem: 'tls: received empty certificates message' };
      }
      return { expiresAtMs: expiryOf(chain) };
    } catch (error) {
      if (error instanceof PeerKeyError) {
        return { problem: error.message };
      }
      return { problem: `tls: failed to verify certificate: ${messageOf(error)}` };
    }
  }
}

/** As in Go, a client that cannot load its certificate fails only with a server that asks for one. */
function failIfAsked(socket: TLSSocket, error: unknown): TLSSocket {
  const emit = socket.emit.bind(socket) as (...event: unknown[]) => boolean;
  socket.emit = (event: string | symbol, ...values: unknown[]): boolean => {
    // A server names signature algorithms only in its request for a certificate.
    if (event !== 'secureConnect' || socket.getSharedSigalgs().length === 0) {
      return emit(event, ...values);
    }
    socket.destroy(new Error(messageOf(error)));
    return false;
  };
  return socket;
}
