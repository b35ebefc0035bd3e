// Scrapes all nodes periodically. Upstream: kubernetes-sigs/metrics-server, pkg/scraper.
import type { Node, Stored } from '@wherry/api';
import type { Informer } from '@wherry/client';
import { type Clock, type Logger, type Metrics, pause } from '@wherry/daemon';
import { parsePoints } from '../usage/points.ts';
import type { Readings } from '../usage/readings.ts';

export interface ScraperOptions {
  readonly nodes: Informer<Stored<Node>>;
  readonly read: (node: Stored<Node>, signal: AbortSignal) => Promise<string>;
  readonly readings: Readings;
  readonly resolutionMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** Concurrent scrapes. */
const CONCURRENCY_MAX = 16;
/** A CPU rate needs two readings, so a new node is scraped again after this delay instead of in the next round. */
const SECOND_READING_MS = 1_000;

export class Scraper {
  readonly #options: ScraperOptions;
  readonly #requests: ReturnType<Metrics['counter']>;
  /** Nodes whose last scrape failed. The failure is logged once. */
  readonly #failing = new Set<string>();
  #rounds = 0;

  constructor(options: ScraperOptions) {
    this.#options = options;
    this.#requests = options.metrics.counter(
      'metrics_server_kubelet_request_total',
      'Number of requests sent to Kubelet API',
      ['success'],
    );
  }

  /** Whether the first round has finished. */
  get isReady(): boolean {
    return this.#rounds > 0;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { nodes, readings, resolutionMs, clock } = this.#options;
    await nodes.synced(signal);
    let roundMs = clock.monotonicMs();
    let waitMs = 0;
    while (await pause(clock, waitMs, signal)) {
      const startedMs = clock.monotonicMs();
      const all = nodes.list();
      if (startedMs < roundMs) {
        await this.#readAll(all.filter(this.#isNew), signal);
      } else {
        roundMs = startedMs + resolutionMs;
        await this.#readAll(all, signal);
        const names = new Set(all.map(({ metadata }) => metadata.name));
        readings.keepOnly(names, clock.now());
        for (const name of this.#failing) {
          if (!names.has(name)) {
            this.#failing.delete(name);
          }
        }
        this.#rounds++;
      }
      const nextMs = all.some(this.#isNew) ? Math.min(startedMs + SECOND_READING_MS, roundMs) : roundMs;
      waitMs = Math.max(0, nextMs - clock.monotonicMs());
    }
  }

  /** Whether the node still lacks the second reading for a rate. */
  readonly #isNew = ({ metadata: { name } }: Stored<Node>): boolean =>
    !this.#options.readings.hasRates(name) && !this.#failing.has(name);

  async #readAll(wanted: readonly Stored<Node>[], signal: AbortSignal): Promise<void> {
    const left = [...wanted];
    const work = async (): Promise<void> => {
      for (let node = left.pop(); node !== undefined && !signal.aborted; node = left.pop()) {
        await this.#read(node, signal);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY_MAX }, work));
  }

  async #read(node: Stored<Node>, signal: AbortSignal): Promise<void> {
    const { read, readings, clock, logger } = this.#options;
    const name = node.metadata.name;
    try {
      readings.add(name, parsePoints(await read(node, signal), clock.now()), clock.now());
      this.#requests.inc({ success: 'true' });
      if (this.#failing.delete(name)) {
        logger.info({ node: name }, 'the node can be scraped again');
      }
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      this.#requests.inc({ success: 'false' });
      if (!this.#failing.has(name)) {
        logger.warn({ err: error, node: name }, 'cannot scrape the node');
      }
      this.#failing.add(name);
    }
  }
}
