// Which HTTP/2 connection a request gets, for the real transport and the simulated one.
//
// Upstream: getConn in Go's net/http/transport.go. A request that finds no connection dials, and takes whichever
// connection is ready first. A dial goes on when its request has ended.
import { type Clock, declareWait } from '@wherry/daemon';
import { type Link, type LinkEvents, Session } from './session.ts';
import { type ApiRequest, CONNECT_TIMEOUT_MS, connectionError } from './transport.ts';

export interface SessionPoolOptions<L extends Link> {
  readonly clock: Clock;
  /** Streams per connection; further streams open another connection. */
  readonly streamsMax: number;
  readonly connect: (events: LinkEvents) => L;
}

type Wanted = Pick<ApiRequest, 'signal' | 'hasClientGoTimeouts'>;

interface Dialing {
  readonly timeoutMs: number;
  /** A request joins a dial that began at most this long ago. */
  readonly sharedForMs: number;
}

export const DIAL_TIMEOUT = declareWait({
  id: 'dial-timeout',
  kind: 'timeout',
  reason: 'a watch had no answer until it timed out',
  ms: 30_000,
  upstream: { source: 'staging/src/k8s.io/client-go/transport/cache.go, get', length: '30 s, then 10 s for TLS' },
  standing: {
    kind: 'unchecked',
    why: 'The timeouts of a dial have not been measured apart from the retransmissions of TCP.',
  },
});

/** Go dials for each request. Requests that begin together share a dial here, which spares handshakes and limits the dials. */
const CLIENT_GO_DIALING: Dialing = { timeoutMs: DIAL_TIMEOUT.ms, sharedForMs: 200 };
const ONE_DIAL: Dialing = { timeoutMs: CONNECT_TIMEOUT_MS, sharedForMs: Number.POSITIVE_INFINITY };

interface Waiter<L extends Link> {
  readonly dialing: Dialing;
  /** The dial whose failure fails this request. */
  dial: Session<L>;
  resolve(session: Session<L>): void;
  reject(error: unknown): void;
}

export class SessionPool<L extends Link> {
  readonly #options: SessionPoolOptions<L>;
  /** All that are not closed, the oldest first. */
  readonly #sessions = new Set<Session<L>>();
  readonly #waiters = new Set<Waiter<L>>();
  #isClosed = false;

  constructor(options: SessionPoolOptions<L>) {
    this.#options = options;
  }

  /** Reserves a stream, which the caller must release. */
  async reserve({ signal, hasClientGoTimeouts }: Wanted): Promise<Session<L>> {
    signal?.throwIfAborted();
    if (this.#isClosed) {
      throw new Error('The client is closed');
    }
    const session = this.#withRoom();
    if (session !== undefined) {
      session.reserve();
      return session;
    }
    const { promise, resolve, reject } = Promise.withResolvers<Session<L>>();
    const dialing = hasClientGoTimeouts === true ? CLIENT_GO_DIALING : ONE_DIAL;
    const waiter = { dialing, dial: this.#dial(dialing), resolve, reject };
    const abort = (): void => {
      this.#waiters.delete(waiter);
      reject(signal?.reason);
    };
    this.#waiters.add(waiter);
    signal?.addEventListener('abort', abort);
    try {
      return await promise;
    } finally {
      signal?.removeEventListener('abort', abort);
    }
  }

  /** Closes the connections that have no stream. One with a watch stays, however many of its requests time out. */
  closeIdle(): void {
    for (const session of this.#sessions) {
      if (!session.isDialing && session.streams === 0) {
        session.close(connectionError('ECONNRESET', 'The connection was not in use'));
      }
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const session of this.#sessions) {
      session.close(new Error('The client is closed'));
    }
  }

  #withRoom(except?: Session<L>): Session<L> | undefined {
    for (const session of this.#sessions) {
      if (session.isOpen && session.streams < this.#options.streamsMax && session !== except) {
        return session;
      }
    }
    return undefined;
  }

  #dial({ timeoutMs, sharedForMs }: Dialing): Session<L> {
    const { clock, connect } = this.#options;
    for (const session of this.#sessions) {
      if (session.isDialing && clock.monotonicMs() - session.dialedMs <= sharedForMs) {
        return session;
      }
    }
    const session = new Session({
      clock,
      connect,
      dialTimeoutMs: timeoutMs,
      onOpened: (opened) => this.#opened(opened),
      onClosed: (closed, error) => this.#closed(closed, error),
    });
    this.#sessions.add(session);
    return session;
  }

  #opened(session: Session<L>): void {
    for (const waiter of this.#waiters) {
      if (session.streams < this.#options.streamsMax) {
        this.#waiters.delete(waiter);
        session.reserve();
        waiter.resolve(session);
      } else if (waiter.dial === session) {
        waiter.dial = this.#dial(waiter.dialing);
      }
    }
    if (session.streams === 0 && this.#withRoom(session) !== undefined) {
      session.close(connectionError('ECONNRESET', 'Another connection was ready first'));
    }
  }

  #closed(session: Session<L>, error: Error): void {
    this.#sessions.delete(session);
    for (const waiter of this.#waiters) {
      if (waiter.dial === session) {
        this.#waiters.delete(waiter);
        waiter.reject(error);
      }
    }
  }
}
