import type { ClientRequestArgs } from 'node:http';
import { Agent, type AgentOptions } from 'node:https';
import type { TLSSocket } from 'node:tls';
import { setNewest } from '@wherry/formats';
import { systemClock } from './system-clock.ts';
import type { TlsClient, TrustedSession } from './verify-server.ts';

/** Node's default for `maxCachedSessions`. The oldest session is dropped first. */
const SESSIONS_MAX = 100;

/**
 * An agent for node:https whose connections a `TlsClient` verifies. As in Go's crypto/tls, a session is resumed only
 * until a certificate of the server's chain expires.
 */
export class TlsAgent extends Agent {
  readonly #tls: TlsClient;
  readonly #sessions = new Map<string, TrustedSession>();
  readonly #sessionsMax: number;

  constructor(tls: TlsClient, options: AgentOptions = {}) {
    super({ ...options, ...tls.options });
    this.#tls = tls;
    this.#sessionsMax = options.maxCachedSessions ?? SESSIONS_MAX;
  }

  override createConnection(options: ClientRequestArgs): TLSSocket {
    if (!this.#tls.mayResume) {
      return this.#tls.open(options.host ?? '', (own) => super.createConnection({ ...options, ...own }) as TLSSocket);
    }
    const name = this.getName(options);
    const kept = this.#sessions.get(name);
    const offered = kept !== undefined && systemClock.now() <= kept.expiresAtMs ? kept : undefined;
    const resuming = { ...options, ...(offered && { session: offered.bytes }) };
    const socket = super.createConnection(resuming) as TLSSocket;
    socket.once('close', (hadError) => {
      // The session may be the cause.
      if (hadError) {
        this.#sessions.delete(name);
      }
    });
    const keep = (session: TrustedSession): void => setNewest(this.#sessions, name, session, this.#sessionsMax);
    return this.#tls.verify(socket, options.host ?? '', { offered, keep });
  }
}
