// The timers of one HTTP/2 connection, for the real transport and the simulated one.
//
// Upstream: client-go's transport/cache.go, configureHTTP2Transport in apimachinery's pkg/util/net/http.go, and
// healthCheck in golang.org/x/net/http2/transport.go.
import { type Clock, declareWait, type Timer } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { connectionError, SILENT_MS_MAX } from './transport.ts';

/** What carries a session: a socket, or a simulated connection. */
export interface Link {
  ping(onAnswer: () => void): void;
  /** Closes it, and fails its streams with the error. */
  destroy(error: Error): void;
}

/** What a link tells its session. It must not do so from within its constructor. */
export interface LinkEvents {
  /** The handshake of TCP has completed. */
  connected(): void;
  /** The server's process has answered the handshake of TLS, so streams may begin. */
  opened(): void;
  /** A frame has arrived. */
  heard(): void;
  /** The server takes no new stream. */
  retired(): void;
  closed(error: Error): void;
}

export interface SessionOptions<L extends Link> {
  readonly clock: Clock;
  readonly dialTimeoutMs: number;
  readonly connect: (events: LinkEvents) => L;
  readonly onOpened: (session: Session<L>) => void;
  readonly onClosed: (session: Session<L>, error: Error) => void;
}

const TLS_TIMEOUT_MS = 10_000;
const PING_TIMEOUT_MS = 15_000;
/** A connection without a stream is closed at the first ping that is due after this time. */
const UNUSED_MS_MAX = 90_000;
const CONNECTION_LOST = 'http2: client connection lost';

/** The longest time for which a client waits on a connection from which nothing arrives. */
export const UNANSWERED_PING = declareWait({
  id: 'http2-ping',
  kind: 'timeout',
  reason: 'a watch had no answer until it timed out',
  ms: SILENT_MS_MAX + PING_TIMEOUT_MS,
  upstream: {
    source: 'staging/src/k8s.io/apimachinery/pkg/util/net/http.go, configureHTTP2Transport',
    length: '30 s after the last frame, then 15 s',
  },
  standing: { kind: 'checked', experiment: 'frozen-server-ping' },
});

/** Whether the request failed because a ping had no answer. */
export function isConnectionLost(error: unknown): boolean {
  return error !== undefined && messageOf(error).includes(CONNECTION_LOST);
}

export class Session<L extends Link> implements LinkEvents {
  readonly link: L;
  readonly dialedMs: number;
  readonly #options: SessionOptions<L>;
  #state: 'dialing' | 'open' | 'retired' | 'closed' = 'dialing';
  #streams = 0;
  #heardMs: number;
  #usedMs: number;
  #timer: Timer | undefined;

  constructor(options: SessionOptions<L>) {
    this.#options = options;
    this.dialedMs = options.clock.monotonicMs();
    this.#heardMs = this.dialedMs;
    this.#usedMs = this.dialedMs;
    this.link = options.connect(this);
    this.#timeOutAfter(options.dialTimeoutMs, 'dial tcp: i/o timeout');
  }

  get isDialing(): boolean {
    return this.#state === 'dialing';
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  get streams(): number {
    return this.#streams;
  }

  /** Counts a stream, until `release`. */
  reserve(): void {
    this.#streams++;
  }

  release(): void {
    this.#streams--;
    this.#usedMs = this.#options.clock.monotonicMs();
  }

  close(error: Error): void {
    if (this.#state !== 'closed') {
      this.closed(error);
      this.link.destroy(error);
    }
  }

  connected(): void {
    if (this.isDialing) {
      this.#timeOutAfter(TLS_TIMEOUT_MS, 'net/http: TLS handshake timeout');
    }
  }

  opened(): void {
    if (this.isDialing) {
      this.#state = 'open';
      this.heard();
      this.#checkHealth();
      this.#options.onOpened(this);
    }
  }

  heard(): void {
    this.#heardMs = this.#options.clock.monotonicMs();
  }

  retired(): void {
    if (this.isOpen) {
      this.#state = 'retired';
    }
  }

  closed(error: Error): void {
    if (this.#state !== 'closed') {
      this.#state = 'closed';
      this.#timer?.cancel();
      this.#options.onClosed(this, error);
    }
  }

  /** Without pings, a server that is frozen or whose host has failed would go unnoticed for a long time. */
  #checkHealth(): void {
    const nowMs = this.#options.clock.monotonicMs();
    const leftMs = Math.floor(this.#heardMs + SILENT_MS_MAX - nowMs);
    if (leftMs > 0) {
      this.#setTimer(leftMs, () => this.#checkHealth());
    } else if (this.#streams === 0 && nowMs - this.#usedMs >= UNUSED_MS_MAX) {
      this.close(connectionError('ECONNRESET', 'The connection was not in use'));
    } else {
      this.#timeOutAfter(PING_TIMEOUT_MS, CONNECTION_LOST);
      this.link.ping(() => this.#answered());
    }
  }

  #answered(): void {
    if (this.#state !== 'closed') {
      this.heard();
      this.#checkHealth();
    }
  }

  #timeOutAfter(ms: number, message: string): void {
    this.#setTimer(ms, () => this.close(connectionError('ETIMEDOUT', message)));
  }

  #setTimer(ms: number, expire: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#options.clock.setTimer(ms, expire);
  }
}
