import { statusErrorOf } from '@wherry/api';
import { type Metrics, QuickCounter } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';

/** Webhooks come and go. Further hosts are counted as `other`. */
const HOSTS_MAX = 256;

const registered = new WeakMap<Metrics['registry'], ClientMetrics>();

/** Counts the requests for which upstream's API server uses client-go: its own writes, and calls of webhooks. */
export class ClientMetrics {
  readonly #requests: QuickCounter;
  readonly #hosts = new Set<string>();

  /** The webhooks for logins are set up before the rest of the server, and count in the same metric. */
  static of(metrics: Metrics): ClientMetrics {
    return getOrInsert(registered, metrics.registry, () => new ClientMetrics(metrics));
  }

  private constructor({ registry }: Metrics) {
    this.#requests = new QuickCounter(registry, 'rest_client_requests_total', 'Own writes and calls of webhooks.');
  }

  /** @param status undefined if there was no response */
  count(host: string, method: string, status: number | undefined): void {
    if (this.#hosts.size < HOSTS_MAX) {
      this.#hosts.add(host);
    }
    const code = String(status ?? '<error>');
    this.#requests.labels({ code, host: this.#hosts.has(host) ? host : 'other', method }).inc();
  }

  async ownWrite(method: 'POST' | 'PUT', write: Promise<unknown>): Promise<void> {
    try {
      await write;
      this.count('loopback', method, method === 'POST' ? 201 : 200);
    } catch (error) {
      this.count('loopback', method, statusErrorOf(error)?.code ?? 500);
      throw error;
    }
  }
}
