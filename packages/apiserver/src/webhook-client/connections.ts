import type { Agent } from 'node:https';
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { WebhookClientConfig } from '@wherry/api';
import type { Dialer } from '../proxying/dialer.ts';
import { DialingAgent } from '../proxying/dialing-agent.ts';
import type { Place } from './address.ts';
import { authoritiesIn } from './ca-bundle.ts';
import type { Credentials } from './credentials.ts';

/** To one server at a time; more questions wait for a connection while their time runs. */
const CONNECTIONS_MAX = 100;
/** Go's, after which connections that nobody uses are closed. */
const IDLE_MS_MAX = 90_000;
/** Upstream's; the connections of the webhook that was not asked for longest are given up. */
const WEBHOOKS_MAX = 200;

/** Connections to webhooks, kept for the next question. HTTP/1.1, as upstream: so questions spread over a Service's servers. */
export class WebhookConnections {
  readonly #dialer: Dialer;
  /** By name and authority, in the order of their last use. */
  readonly #agents = new Map<string, Agent>();

  constructor(dialer: Dialer) {
    this.#dialer = dialer;
  }

  /** @throws Error for a caBundle without certificates */
  to({ host }: Place, { caBundle }: WebhookClientConfig, { certificate, key: privateKey }: Credentials = {}): Agent {
    const key = `${host} ${caBundle ?? ''} ${certificate ?? ''}`;
    const own = certificate !== undefined && privateKey !== undefined && { cert: certificate, key: privateKey };
    const agent = this.#agents.get(key) ?? this.#open(host, caBundle, own || {});
    this.#agents.delete(key);
    this.#agents.set(key, agent);
    if (this.#agents.size > WEBHOOKS_MAX) this.#forgetOldest();
    return agent;
  }

  #open(host: string, caBundle: string | undefined, own: ConnectionOptions): Agent {
    const tls = {
      ...own,
      ALPNProtocols: ['http/1.1'],
      // An address is checked too, but cannot be asked for.
      ...(isIP(host) === 0 && { servername: host }),
      ...(caBundle !== undefined && { ca: authoritiesIn(caBundle) }),
    };
    return new DialingAgent(this.#dialer, tls, { maxSockets: CONNECTIONS_MAX, timeout: IDLE_MS_MAX });
  }

  /** What it is still used for goes on; its connections close when they are idle. */
  #forgetOldest(): void {
    const [oldest] = this.#agents.keys();
    if (oldest !== undefined) this.#agents.delete(oldest);
  }
}
