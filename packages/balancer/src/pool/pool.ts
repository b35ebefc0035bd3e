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

export interface Backend {
  readonly address: HostPort;
  readonly health: BackendHealth;
  readonly streams: ReadonlySet<PooledStream>;
}

interface Entry {
  readonly address: HostPort;
  readonly streams: Set<PooledStream>;
  health: BackendHealth;
  /** Whether it is down because of a timeout, in which case it may only be slow. */
  silent: boolean;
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
  readonly #entries: readonly Entry[];

  constructor(options: PoolOptions) {
    this.#options = options;
    this.#entries = options.backends.map((address) => ({
      address,
      streams: new Set(),
      health: unknownHealth,
      silent: false,
    }));
    for (const { address } of this.#entries) {
      options.metrics.up.set({ backend: address.text }, 0);
      options.metrics.open.set({ backend: address.text }, 0);
    }
  }

  get backends(): readonly Backend[] {
    return this.#entries;
  }

  /** Why no backend is ready; undefined when one is. */
  get problem(): string | undefined {
    if (this.#entries.some(({ health }) => health.state === 'ready')) return undefined;
    return this.#entries.map(({ address, health }) => `${address.text} is ${health.state}: ${health.why}`).join('; ');
  }

  /** @param tried backends to exclude */
  choose(tried: ReadonlySet<Backend>): Backend | undefined {
    const candidates = this.#entries
      .filter((entry) => !tried.has(entry))
      .map((entry) => ({ entry, state: entry.health.state, connections: entry.streams.size }));
    return choose(candidates, this.#options.unreadyFallback, this.#options.random)?.entry;
  }

  join(backend: Backend, stream: PooledStream): void {
    const entry = this.#entry(backend);
    entry.streams.add(stream);
    this.#options.metrics.open.set({ backend: entry.address.text }, entry.streams.size);
  }

  leave(backend: Backend, stream: PooledStream): void {
    const entry = this.#entry(backend);
    entry.streams.delete(stream);
    this.#options.metrics.open.set({ backend: entry.address.text }, entry.streams.size);
  }

  observe(backend: Backend, result: CheckResult): void {
    const { thresholds, logger, metrics } = this.#options;
    const entry = this.#entry(backend);
    const before = entry.health.state;
    entry.health = nextHealth(entry.health, result, thresholds);
    const { state, why } = entry.health;
    if (state === before) return;
    metrics.up.set({ backend: entry.address.text }, state === 'ready' ? 1 : 0);
    const fields = { backend: entry.address.text, from: before, to: state, streams: entry.streams.size };
    if (state === 'ready') logger.info(fields, 'backend is ready');
    else logger.warn({ ...fields, why }, `backend is ${state}`);
    if (state === 'down') {
      entry.silent = result.kind === 'silent';
      this.#evictStreams(entry);
    } else {
      // Connections that were kept on a timed-out backend can move to this one now.
      for (const other of this.#entries)
        if (other !== entry && other.health.state === 'down') this.#evictStreams(other);
    }
  }

  /**
   * Moves clients off a backend that is down. If all backends timed out, the machine is probably overloaded.
   * Connections are kept then, because reconnecting would add to the load.
   */
  #evictStreams(entry: Entry): void {
    const hasAlternative = this.#entries.some(({ health }) => health.state === 'ready' || health.state === 'unready');
    const end = this.#options.endStreamsWhenDown && (!entry.silent || hasAlternative);
    for (const stream of [...entry.streams]) stream.backendDied(end);
  }

  #entry(backend: Backend): Entry {
    const entry = this.#entries.find((entry) => entry === backend);
    if (entry === undefined) throw new Error(`Backend ${backend.address.text} is not of this pool`);
    return entry;
  }
}
