// The HTTPS client for admission and conversion webhooks. Unlike upstream's, it follows no redirects and has no
// loopback identity for default/kubernetes; a kubeConfigFile can name one for `kubernetes.default.svc`.
// Upstream: k8s.io/apiserver/pkg/util/webhook/client.go.

import type { WebhookClientConfig } from '@wherry/api';
import { type Clock, goErrorText, type Random } from '@wherry/daemon';
import { formatDuration, messageOf } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Connections, Destination, Outbound } from '../proxying/outbound.ts';
import type { ClientMetrics } from '../request/client-metrics.ts';
import { addressOf, serversOf, type WebhookAddress } from './address.ts';
import { WebhookConnections } from './connections.ts';
import { type CredentialsByHost, credentialsFor } from './credentials.ts';
import { ResponseError, readResponse } from './response.ts';

const RESPONSE_BYTES_MAX = 8 << 20;

export interface WebhookCall {
  /** A review as JSON. */
  readonly body: string;
  /** Greater than 0. Sent to the webhook as `?timeout=`, in whole seconds. */
  readonly timeoutMs: number;
  /** The signal of the API request that caused the call. */
  readonly signal: AbortSignal;
  /** The credentials to choose from; none by default. */
  readonly users?: CredentialsByHost;
  /** @default 8 MiB */
  readonly responseBytesMax?: number;
}

/** The call gave no usable response. The message is upstream's, such as `Post "https://…?timeout=10s": …`. */
export class WebhookCallError extends Error {
  override readonly name = 'WebhookCallError';
  /** The HTTP status of the response; 400 when there was none, as in upstream's metrics. */
  readonly code: number;

  constructor(message: string, code: number, options: { readonly cause: unknown }) {
    super(message, options);
    this.code = code;
  }
}

/** The clientConfig is invalid. */
export class UnusableConfigError extends WebhookCallError {}

interface Route {
  readonly address: WebhookAddress;
  readonly pool: Connections;
  readonly authorization: string | undefined;
}

export interface WebhookClientOptions {
  readonly outbound: Outbound;
  readonly reader: ObjectReader;
  readonly clock: Clock;
  readonly random: Random;
  readonly clientMetrics?: ClientMetrics;
  /** See `serverAddresses`. */
  readonly usesClusterIp?: boolean | undefined;
}

export class WebhookClient {
  readonly #options: WebhookClientOptions;
  readonly #connections: WebhookConnections;

  constructor(options: WebhookClientOptions) {
    this.#options = options;
    this.#connections = new WebhookConnections(options.outbound);
  }

  /**
   * Posts a review and resolves with the parsed, unchecked response.
   * @throws WebhookCallError
   */
  async post(config: WebhookClientConfig, call: WebhookCall): Promise<unknown> {
    const { reader, random, clientMetrics, usesClusterIp } = this.#options;
    const { address, pool, authorization } = this.#route(config, call);
    const path = `${address.path}?timeout=${formatDuration(Math.ceil(call.timeoutMs / 1000) * 1000)}`;
    const { signal, done } = this.#deadline(call);
    const host = address.origin.slice('https://'.length);
    let status: number | undefined;
    try {
      const servers = serversOf(address, reader, usesClusterIp);
      const server = servers[random.integer(servers.length)] as Destination;
      const headers = {
        host,
        ...(authorization && { authorization }),
        accept: 'application/json, */*',
        'content-type': 'application/json',
        'content-length': String(Buffer.byteLength(call.body)),
        'user-agent': 'kube-apiserver-admission',
      };
      const response = await pool.send({ ...server, method: 'POST', path, headers, body: call.body, signal });
      status = response.statusCode;
      return await readResponse(response, call.responseBytesMax ?? RESPONSE_BYTES_MAX);
    } catch (error) {
      if (error instanceof ResponseError) {
        throw new WebhookCallError(error.message, error.code, { cause: error });
      }
      const cause = signal.aborted ? signal.reason : error;
      const url = JSON.stringify(`${address.origin}${path}`);
      throw new WebhookCallError(`Post ${url}: ${goErrorText(cause)}`, 503, { cause });
    } finally {
      clientMetrics?.count(host, 'POST', status);
      done();
    }
  }

  /** @throws UnusableConfigError */
  #route(config: WebhookClientConfig, { users }: WebhookCall): Route {
    try {
      const address = addressOf(config);
      const credentials = users && credentialsFor(users, address.host, address.port);
      const pool = this.#connections.poolFor(address, config, credentials);
      return { address, pool, authorization: credentials?.authorization };
    } catch (cause) {
      throw new UnusableConfigError(messageOf(cause), 400, { cause });
    }
  }

  /** A signal that aborts on timeout or with the request, with Go's messages as reasons. */
  #deadline({ timeoutMs, signal }: WebhookCall): { readonly signal: AbortSignal; readonly done: () => void } {
    const controller = new AbortController();
    const timer = this.#options.clock.setTimer(timeoutMs, () =>
      controller.abort(new Error('context deadline exceeded')),
    );
    const cancel = () => controller.abort(new Error('context canceled'));
    signal.addEventListener('abort', cancel);
    if (signal.aborted) {
      cancel();
    }
    return {
      signal: controller.signal,
      done: () => {
        timer.cancel();
        signal.removeEventListener('abort', cancel);
      },
    };
  }
}
