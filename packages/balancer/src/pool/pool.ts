import type { Logger, Random } from '@wherry/daemon';
import type { HostPort } from '@wherry/formats';
import { choose } from '../choice/choose.ts';
import {
  type BackendHealth,
  type CheckResult,
  nextHealth,
  type Thresholds,
  unknownHealth,
} from '../health/backend-health.ts';
import type { BalancerMetrics } from './balancer-metrics.ts';

/** A client connection that is assigned to a backend. */
export interface PooledStream {
  /**
   * Called when the backend goes down. A connection that is still opening moves to another backend.
   * @param end whether to close an established connection
   */
  backendDied(end: boolean): void;
}

/** A backend's state, which only the pool changes. */
export interface Backend {
  readonly address: HostPort;
  readonly streams: Set<PooledStream>;
  health: BackendHealth;
  /** Whether it responded to its latest check. */
  responds: boolean;
}

export interface PoolOptions {
  readonly backends: readonly HostPort[];
  readonly thresholds: Thresholds;
  readonly unreadyFallback: boolean;
  readonly endStreamsWhenDown: boolean;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: BalancerMetrics;
}

/** The backends, with their health and their connections. */
export class Pool {
  readonly #options: PoolOptions;
  #backends: readonly Backend[] = [];
  readonly #everReady = new WeakSet<Backend>();

  constructor(options: PoolOptions) {
    this.#options = options;
    this.replace(options.backends);
  }

  get backends(): readonly Backend[] {
    return this.#backends;
  }

  /** New clients go to these from now on. Connections to the earlier backends stay. */
  replace(addresses: readonly HostPort[]): void {
    const { up, open } = this.#options.metrics;
    for (const { address } of this.#backends) {
      up.set({ backend: address.text }, 0);
    }
    this.#backends = addresses.map((address) => ({
      address,
      streams: new Set(),
      health: unknownHealth,
      responds: false,
    }));
    for (const { text } of addresses) {
      up.set({ backend: text }, 0);
      open.set({ backend: text }, 0);
    }
  }

  /** Why no backend is ready; undefined when one is. */
  get problem(): string | undefined {
    if (this.backends.some(({ health }) => health.state === 'ready')) {
      return undefined;
    }
    return this.backends.map(({ address, health }) => `${address.text} is ${health.state}: ${health.why}`).join('; ');
  }

  /** @param tried backends to exclude */
  choose(tried: ReadonlySet<Backend>): Backend | undefined {
    const candidates = this.backends
      .filter((backend) => !tried.has(backend))
      .map((backend) => ({ backend, state: backend.health.state, connections: backend.streams.size }));
    return choose(candidates, this.#options.unreadyFallback, this.#options.random)?.backend;
  }

  join(backend: Backend, stream: PooledStream): void {
    backend.streams.add(stream);
    this.#options.metrics.open.set({ backend: backend.address.text }, backend.streams.size);
  }

  leave(backend: Backend, stream: PooledStream): void {
    backend.streams.delete(stream);
    this.#options.metrics.open.set({ backend: backend.address.text }, backend.streams.size);
  }

  observe(backend: Backend, result: CheckResult): void {
    const { thresholds, endStreamsWhenDown, logger, metrics } = this.#options;
    const before = backend.health.state;
    backend.responds = result.kind === 'ready' || result.kind === 'unready';
    // It may only be slow, and its clients have no better backend: reconnecting would add to the load.
    const isKept = result.kind === 'silent' && before !== 'down' && !this.#anyResponds();
    backend.health = nextHealth(backend.health, isKept ? { ...result, kind: 'unready' } : result, thresholds);
    const { state, why } = backend.health;
    if (state === before) {
      return;
    }
    metrics.up.set({ backend: backend.address.text }, state === 'ready' ? 1 : 0);
    const fields = { backend: backend.address.text, from: before, to: state, streams: backend.streams.size };
    if (state === 'ready') {
      this.#everReady.add(backend);
      logger.info(fields, 'backend is ready');
    } else {
      // A balancer usually starts together with its backends.
      logger[this.#everReady.has(backend) ? 'warn' : 'info']({ ...fields, why }, `backend is ${state}`);
    }
    if (state !== 'down') {
      return;
    }
    for (const stream of [...backend.streams]) {
      stream.backendDied(endStreamsWhenDown);
    }
  }

  #anyResponds(): boolean {
    return this.backends.some(({ responds, health }) => responds && health.state !== 'down');
  }
}
