import type { WebhookClientConfig } from '@wherry/api';
import { setNewest } from '@wherry/formats';
import type { Connections, Outbound } from '../proxying/outbound.ts';
import type { WebhookAddress } from './address.ts';
import type { Credentials } from './credentials.ts';

/** The limit is per webhook server, above what flow control admits. Further calls wait while their timeout runs. */
const CONNECTIONS_MAX = 1_000;
/** Go's idle connection timeout. */
const IDLE_MS_MAX = 90_000;
/** Upstream's size of the client cache; the least recently used pool is evicted. */
const WEBHOOKS_MAX = 200;

/** Keep-alive connections to webhooks. HTTP/1.1, as upstream, so that calls spread over a Service's endpoints. */
export class WebhookConnections {
  readonly #outbound: Outbound;
  /** The pools by host, CA and user. The least recently used one comes first. */
  readonly #pools = new Map<string, Connections>();

  constructor(outbound: Outbound) {
    this.#outbound = outbound;
  }

  /** @throws Error for a caBundle without certificates */
  poolFor({ host }: WebhookAddress, { caBundle }: WebhookClientConfig, user: Credentials | undefined): Connections {
    const key = `${host} ${caBundle ?? ''} ${user?.id ?? ''}`;
    const open = (): Connections => {
      const tls = { ...user?.tls, ca: atob(caBundle ?? ''), tlsServerName: host };
      return this.#outbound.pooled(tls, { maxSockets: CONNECTIONS_MAX, timeout: IDLE_MS_MAX });
    };
    const pool = this.#pools.get(key) ?? open();
    // An evicted pool's calls in flight continue, and its connections close once idle.
    setNewest(this.#pools, key, pool, WEBHOOKS_MAX);
    return pool;
  }
}
