import type { Socket } from 'node:net';
import type { Clock, Logger } from '@wherry/daemon';
import type { BalancerMetrics } from '../pool/balancer-metrics.ts';
import type { Backend, Pool, PooledStream } from '../pool/pool.ts';
import { type Dialed, dial } from './dial.ts';
import { type Opening, openWith } from './opening.ts';
import { abort, passOnEnd, relay } from './relay.ts';

export interface StreamOptions {
  /** The socket is still paused: nothing has been read from it. */
  readonly client: Socket;
  readonly pool: Pool;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: BalancerMetrics;
  readonly connectTimeoutMs: number;
  readonly keepAliveMs: number;
  /** Called when a connection to a backend fails, to trigger a health check. */
  readonly onSuspicion: (backend: Backend) => void;
  readonly onClosed: () => void;
}

type Phase =
  | { readonly kind: 'new' }
  | { readonly kind: 'dialing'; readonly backend: Backend; readonly cancel: () => void }
  | { readonly kind: 'opening'; readonly backend: Backend; readonly socket: Socket; readonly opening: Opening }
  | { readonly kind: 'joined'; readonly backend: Backend; readonly socket: Socket }
  | { readonly kind: 'closed' };

/** One client connection. It tries backends until one responds, and then relays between the two. */
export class Stream implements PooledStream {
  readonly #options: StreamOptions;
  readonly #tried = new Set<Backend>();
  /** Backends that exceeded the connect timeout. They are tried again when no other is left. */
  readonly #slow: Backend[] = [];
  #phase: Phase = { kind: 'new' };
  /** The bytes to replay, because the backends that received them did not respond. */
  #greeting: Buffer = Buffer.alloc(0);

  constructor(options: StreamOptions) {
    this.#options = options;
  }

  start(): void {
    const { client } = this.#options;
    client.on('error', this.#onEarlyError);
    client.on('close', this.#onEarlyClose);
    this.#dialNext();
  }

  /** Resets both sides. */
  abort(): void {
    const phase = this.#phase;
    abort(this.#options.client);
    if (phase.kind === 'joined') {
      abort(phase.socket);
    }
  }

  backendDied(end: boolean): void {
    const { client, metrics } = this.#options;
    const phase = this.#phase;
    if (phase.kind === 'dialing') {
      phase.cancel();
      this.#leave(phase.backend);
      this.#dialNext();
    } else if (phase.kind === 'opening') {
      this.#lost(phase.backend, phase.socket, phase.opening.release());
    } else if (phase.kind === 'joined' && end) {
      metrics.ended.inc({ backend: phase.backend.address.text });
      // The response may be complete and still buffered for a slow client.
      passOnEnd(client);
      abort(phase.socket);
    }
  }

  #dialNext(): void {
    const { pool, client, clock, metrics, connectTimeoutMs, keepAliveMs } = this.#options;
    const backend = pool.choose(this.#tried) ?? this.#takeSlowBackend();
    if (backend === undefined) {
      this.#phase = { kind: 'new' };
      metrics.refused.inc({ reason: 'no-backend' });
      client.resetAndDestroy();
      return;
    }
    this.#tried.add(backend);
    const isLast = pool.choose(this.#tried) === undefined;
    const settings = { address: backend.address, clock, timeoutMs: isLast ? undefined : connectTimeoutMs, keepAliveMs };
    const cancel = dial(settings, (dialed) => {
      if (!isLast && dialed.kind === 'failed' && dialed.code === 'ETIMEDOUT') {
        this.#slow.push(backend);
      }
      this.#dialed(backend, dialed);
    });
    this.#phase = { kind: 'dialing', backend, cancel };
    pool.join(backend, this);
  }

  /** Returns the first slow backend that is not down, and forgets all of them: only one gets a second attempt. */
  #takeSlowBackend(): Backend | undefined {
    const backend = this.#slow.find(({ health }) => health.state !== 'down');
    this.#slow.length = 0;
    return backend;
  }

  #dialed(backend: Backend, dialed: Dialed): void {
    const { pool, metrics, logger, onSuspicion } = this.#options;
    if (dialed.kind === 'connected') {
      this.#openWith(backend, dialed.socket);
      return;
    }
    const { code, message } = dialed;
    metrics.dialFailures.inc({ backend: backend.address.text, code });
    logger.debug({ backend: backend.address.text, code }, 'cannot connect to a backend');
    this.#leave(backend);
    if (code === 'ECONNREFUSED') {
      pool.observe(backend, { kind: 'refused', why: message });
    }
    onSuspicion(backend);
    this.#dialNext();
  }

  #openWith(backend: Backend, socket: Socket): void {
    const { client, onSuspicion } = this.#options;
    const opening = openWith(client, socket, this.#greeting, {
      onCommitted: () => this.#joinWith(backend, socket),
      onLost: (greeting) => {
        onSuspicion(backend);
        this.#lost(backend, socket, greeting);
      },
    });
    this.#phase = { kind: 'opening', backend, socket, opening };
  }

  /** Moves on from a backend that accepted the connection but never responded. */
  #lost(backend: Backend, socket: Socket, greeting: Buffer): void {
    this.#greeting = greeting;
    this.#drop(socket);
    this.#leave(backend);
    this.#dialNext();
  }

  /** Resets a backend's socket and ignores its later errors. */
  #drop(socket: Socket): void {
    socket.on('error', () => {});
    abort(socket);
  }

  #joinWith(backend: Backend, socket: Socket): void {
    const { client, metrics, logger, onSuspicion } = this.#options;
    client.off('error', this.#onEarlyError);
    client.off('close', this.#onEarlyClose);
    this.#greeting = Buffer.alloc(0);
    this.#phase = { kind: 'joined', backend, socket };
    metrics.opened.inc({ backend: backend.address.text });
    relay(
      client,
      socket,
      (side, error) => {
        logger.debug({ err: error, side, backend: backend.address.text }, 'connection broke');
        if (side === 'backend') {
          onSuspicion(backend);
        }
      },
      () => {
        metrics.bytes.inc({ backend: backend.address.text, direction: 'sent' }, client.bytesRead);
        metrics.bytes.inc({ backend: backend.address.text, direction: 'received' }, socket.bytesRead);
        this.#leave(backend);
        this.#close();
      },
    );
  }

  readonly #onEarlyError = (error: Error): void => {
    this.#options.logger.debug({ err: error }, 'client left while it was being connected');
  };

  readonly #onEarlyClose = (): void => {
    const phase = this.#phase;
    if (phase.kind === 'dialing') {
      phase.cancel();
      this.#leave(phase.backend);
    } else if (phase.kind === 'opening') {
      phase.opening.release();
      this.#drop(phase.socket);
      this.#leave(phase.backend);
    }
    this.#close();
  };

  #leave(backend: Backend): void {
    this.#options.pool.leave(backend, this);
  }

  #close(): void {
    if (this.#phase.kind === 'closed') {
      return;
    }
    this.#phase = { kind: 'closed' };
    this.#options.onClosed();
  }
}
