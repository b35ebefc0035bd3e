import type { Agent } from 'node:https';
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { WebhookClientConfig } from '@wherry/api';
import { setNewest } from '@wherry/formats';
import type { Dialer } from '../proxying/dialer.ts';
import { DialingAgent } from '../proxying/dialing-agent.ts';
import type { WebhookAddress } from './address.ts';
import { decodeCaBundle } from './ca-bundle.ts';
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
    const clientCertificate = certificate !== undefined &&
      privateKey !== undefined && { cert: certificate, key: privateKey };
    const agent = this.#agents.get(key) ?? this.#open(host, caBundle, clientCertificate || {});
    // An evicted agent's calls in flight continue, and its connections close once idle.
    setNewest(this.#agents, key, agent, WEBHOOKS_MAX);
    return agent;
  }

  #open(host: string, caBundle: string | undefined, clientCertificate: ConnectionOptions): Agent {
    const tls = {
      ...clientCertificate,
      ALPNProtocols: ['http/1.1'],
      // SNI cannot carry an IP address; the certificate is still verified against it.
      ...(isIP(host) === 0 && { servername: host }),
      ...(caBundle !== undefined && { ca: decodeCaBundle(caBundle) }),
    };
    return new DialingAgent(this.#dialer, tls, { maxSockets: CONNECTIONS_MAX, timeout: IDLE_MS_MAX });
  }
}
