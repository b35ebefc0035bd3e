// TLS clients that verify the server as Go does. Every client that trusts a server connects through one of these.
import { isIP, Socket } from 'node:net';
import { type ConnectionOptions, connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import { messageOf } from '@wherry/formats';
import { TlsAlerts } from '../tls/alert.ts';
import { contextOptions, type OwnCertificate } from '../tls/options.ts';
import { PeerKeyError } from '../tls/peer-keys.ts';
import { expiryOf, poolOf, verifyPeer } from '../tls/verify-peer.ts';
import { systemClock } from './system-clock.ts';

/** As in a kubeconfig; `ca`, `cert` and `key` are PEM. */
export interface TlsSettings extends OwnCertificate {
  /** Without it, the machine's CAs are trusted. */
  readonly ca?: string | undefined;
  /** The name that the server's certificate must have, in place of the host's. */
  readonly tlsServerName?: string | undefined;
  readonly insecureSkipTlsVerify?: boolean | undefined;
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
  /** For a library that opens the socket itself. It verifies nothing, so pass the socket to `verify`. */
  readonly options: {
    readonly secureContext: SecureContext;
    readonly rejectUnauthorized: false;
    readonly servername?: string;
  };

  /** @throws Error with Go's message for a CA bundle or a pair that cannot be used */
  constructor(settings: TlsSettings, context: Pick<ConnectionOptions, 'minVersion' | 'ecdhCurve'> = {}) {
    const { ca, tlsServerName = '' } = settings;
    // The bundle is parsed now, so that a bad one is reported before the first connection.
    if (ca) poolOf(ca);
    this.#settings = settings;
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
    const socket = connect({ ...serverName, ...options, ...this.options });
    const transport = options.socket;
    if (transport !== undefined) {
      socket.on('keylog', (line) => alerts.noteKey(line, socket));
      socket.once(UNTRUSTED_SERVER, () => alerts.send('badCertificate', socket, transport));
    }
    return this.verify(socket, host);
  }

  /** Wraps undici's `buildConnector(options)`, whose connector returns its socket though its type does not say so. */
  connector<Target extends { readonly hostname: string }, Done>(
    connect: (target: Target, done: Done) => unknown,
  ): (target: Target, done: Done) => void {
    return (target, done) => {
      const socket = connect(target, done);
      if (!(socket instanceof Socket)) {
        throw new Error(`Cannot verify ${target.hostname}: the connector gave no socket`);
      }
      if (socket instanceof TLSSocket) this.verify(socket, target.hostname);
    };
  }

  /**
   * Lets a new socket emit `secureConnect` only if its server is trusted, and destroys it otherwise. Node does its own
   * check at the same point, before anything that was written is sent.
   * @param resumption without it no session is kept, as in client-go
   */
  verify(socket: TLSSocket, host: string, resumption?: Resumption): TLSSocket {
    if (this.#settings.insecureSkipTlsVerify) return socket;
    // Node and undici would resume a session also after its certificate has expired.
    socket.removeAllListeners('session');
    const emit = socket.emit.bind(socket) as (...event: unknown[]) => boolean;
    // A listener could not keep the event from the other listeners.
    socket.emit = (event: string | symbol, ...values: unknown[]): boolean => {
      if (event !== 'secureConnect') return emit(event, ...values);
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
      if (resumption !== undefined) socket.on('session', (bytes) => resumption.keep({ bytes, expiresAtMs }));
      return emit(event, ...values);
    };
    return socket;
  }

  #verdict(socket: TLSSocket, host: string): { readonly expiresAtMs: number } | { readonly problem: string } {
    const { ca = '', tlsServerName } = this.#settings;
    try {
      const chain = verifyPeer(socket, ca, tlsServerName || host, systemClock.now());
      if (chain === undefined) return { problem: 'tls: received empty certificates message' };
      return { expiresAtMs: expiryOf(chain) };
    } catch (error) {
      if (error instanceof PeerKeyError) return { problem: error.message };
      return { problem: `tls: failed to verify certificate: ${messageOf(error)}` };
    }
  }
}
