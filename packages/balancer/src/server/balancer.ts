import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { listenOn } from '@wherry/daemon';
import { formatHostPort, type HostPort } from '@wherry/formats';
import { socketOptions } from '../stream/relay.ts';
import { Stream, type StreamOptions } from '../stream/stream.ts';

/** The listen backlog, which holds clients for example while this process is paused. */
const BACKLOG_MAX = 1024;

export interface BalancerOptions extends Omit<StreamOptions, 'client' | 'onClosed'> {
  readonly listen: readonly HostPort[];
  readonly connectionsMax: number;
}

/** Accepts clients and owns their streams. */
export class Balancer {
  readonly #options: BalancerOptions;
  readonly #servers: Server[] = [];
  readonly #streams = new Set<Stream>();
  #onEmpty: (() => void) | undefined;
  #full = false;

  constructor(options: BalancerOptions) {
    this.#options = options;
  }

  /** @throws when an address cannot be bound; the other listeners are closed then */
  async listen(): Promise<void> {
    try {
      for (const address of this.#options.listen) {
        this.#servers.push(await this.#listenOn(address));
      }
    } catch (error) {
      for (const server of this.#servers) {
        server.close();
      }
      throw error;
    }
  }

  get ports(): readonly number[] {
    return this.#servers.map((server) => (server.address() as AddressInfo).port);
  }

  get connections(): number {
    return this.#streams.size;
  }

  /** Stops accepting, lets open connections continue for `graceMs`, and then resets them. */
  async close(graceMs: number): Promise<void> {
    const { clock, logger } = this.#options;
    for (const server of this.#servers) {
      server.close();
    }
    if (this.#streams.size === 0) {
      return;
    }
    const startMs = clock.monotonicMs();
    const accepted = this.#streams.size;
    await new Promise<void>((resolve) => {
      const timer = clock.setTimer(graceMs, resolve);
      this.#onEmpty = () => {
        timer.cancel();
        resolve();
      };
    });
    const tookMs = Math.round(clock.monotonicMs() - startMs);
    logger.info({ connections: accepted, ended: this.#streams.size, tookMs }, 'drained');
    for (const stream of [...this.#streams]) {
      stream.abort();
    }
  }

  async #listenOn({ host, port, text }: HostPort): Promise<Server> {
    const { logger, keepAliveMs } = this.#options;
    // Nothing is read before a backend is connected.
    const server = createServer({ ...socketOptions(keepAliveMs), pauseOnConnect: true }, (client) =>
      this.#accept(client),
    );
    const bound = await listenOn(server, { host, port, backlog: BACKLOG_MAX });
    server.on('error', (error) => logger.error({ err: error, address: text }, 'listener failed'));
    logger.info({ address: formatHostPort(host, bound.port) }, 'listening');
    return server;
  }

  #accept(client: Socket): void {
    if (this.#streams.size >= this.#options.connectionsMax) {
      this.#refuse(client);
      return;
    }
    this.#full = false;
    const stream = new Stream({
      ...this.#options,
      client,
      onClosed: () => {
        this.#streams.delete(stream);
        if (this.#streams.size === 0) {
          this.#onEmpty?.();
        }
      },
    });
    this.#streams.add(stream);
    stream.start();
  }

  #refuse(client: Socket): void {
    const { metrics, logger, connectionsMax } = this.#options;
    metrics.refused.inc({ reason: 'limit' });
    client.on('error', (error) => logger.debug({ err: error }, 'refused client'));
    client.resetAndDestroy();
    if (this.#full) {
      return;
    }
    this.#full = true;
    logger.warn({ connectionsMax }, 'refusing clients: too many connections');
  }
}
