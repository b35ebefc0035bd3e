import type { Agent } from 'node:https';
import type { WebhookClientConfig } from '@wherry/api';
import { TlsClient } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import type { Dialer } from '../proxying/dialer.ts';
import { DialingAgent } from '../proxying/dialing-agent.ts';
import type { WebhookAddress } from './address.ts';
import type { Credentials } from './credentials.ts';

/** Per webhook server, and above the requests that flow control admits. Further calls wait while their timeout runs. */
const CONNECTIONS_MAX = 1_000;
/** Go's idle connection timeout. */
const IDLE_MS_MAX = 90_000;
/** Upstream's size of the client cache; the least recently used agent is evicted. */
const WEBHOOKS_MAX = 200;

/** Keep-alive connections to webhooks. HTTP/1.1, as upstream, so that calls spread over a Service's endpoints. */
export class WebhookConnections {
  readonly #dialer: Dialer;
  /** By host, CA and client certificate, least recently used first. */
  readonly #agents = new Map<string, Agent>();

  constructor(dialer: Dialer) {
    this.#dialer = dialer;
  }

  /** @throws Error for a caBundle without certificates */
  agentFor(
    { host }: WebhookAddress,
    { caBundle }: WebhookClientConfig,
    { certificate, key: privateKey }: Credentials = {},
  ): Agent {
    const key = `${host} ${caBundle ?? ''} ${certificate ?? ''}`;
    const open = (): Agent => {
      const pair = certificate !== undefined && privateKey !== undefined && { cert: certificate, key: privateKey };
      const tls = new TlsClient({ ...pair, ca: atob(caBundle ?? ''), tlsServerName: host });
      return new DialingAgent(this.#dialer, tls, { maxSockets: CONNECTIONS_MAX, timeout: IDLE_MS_MAX });
    };
    const agent = this.#agents.get(key) ?? open();
    // An evicted agent's calls in flight continue, and its connections close once idle.
    setNewest(this.#agents, key, agent, WEBHOOKS_MAX);
    return agent;
  }
}
