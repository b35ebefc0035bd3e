import { type ApiRequest, type ApiResponse, SessionPool, type Transport, WholeBody } from '@wherry/client';
import type { Budget } from '../capacity/budget.ts';
import { HttpConnection, type HttpService, type Identity, REFUSED_STREAM } from './http-connection.ts';
import type { Network, NetworkHost } from './network.ts';

export type { HttpService, Identity };

/** The default of kube-apiserver's --http2-max-streams-per-connection. */
const STREAMS_MAX = 1_000;

/**
 * Sends a process's requests to the `HttpService` at an address, with the timeouts of the real transport. Multiplexed
 * requests share one connection, as with HTTP/2. Any other request has its own.
 */
export class HttpTransport implements Transport {
  readonly #network: Network;
  readonly #host: NetworkHost;
  readonly #address: string;
  readonly #identity: Identity | undefined;
  readonly #unshared = new Set<HttpConnection>();
  #pool: SessionPool<HttpConnection> | undefined;

  constructor(network: Network, host: NetworkHost, address: string, identity?: Identity) {
    this.#network = network;
    this.#host = host;
    this.#address = address;
    this.#identity = identity;
  }

  /** @param caller for a proxy, which passes on its client's identity */
  request(request: ApiRequest, caller = this.#identity): Promise<ApiResponse> {
    const { budget } = this.#host;
    return budget?.isLimited ? this.#requestWithin(budget, request, caller) : this.#request(request, caller);
  }

  closeIdleConnections(): void {
    this.#pool?.closeIdle();
  }

  async close(): Promise<void> {
    this.#pool?.close();
    for (const connection of this.#unshared) {
      connection.destroy(new Error('The client is closed'));
    }
  }

  async #requestWithin(budget: Budget, request: ApiRequest, caller: Identity | undefined): Promise<ApiResponse> {
    await budget.spend(budget.costs.requestMs, request.signal);
    const response = await this.#request(request, caller);
    if (response.body instanceof WholeBody) {
      await budget.transfer({ objects: 0, sizeBytes: response.body.bytes.length }, request.signal);
    }
    return response;
  }

  #request(request: ApiRequest, caller: Identity | undefined): Promise<ApiResponse> {
    if (request.signal?.aborted === true) {
      return Promise.reject(request.signal.reason);
    }
    return request.multiplexed === true ? this.#requestShared(request, caller) : this.#requestAlone(request, caller);
  }

  #requestAlone(request: ApiRequest, caller: Identity | undefined): Promise<ApiResponse> {
    const connection = new HttpConnection(this.#network, this.#host, this.#address);
    this.#unshared.add(connection);
    return connection.exchange(request, caller, this, () => this.#unshared.delete(connection));
  }

  async #requestShared(request: ApiRequest, caller: Identity | undefined): Promise<ApiResponse> {
    this.#pool ??= new SessionPool({
      clock: this.#host.routine ?? this.#host.life,
      streamsMax: STREAMS_MAX,
      connect: (events) => new HttpConnection(this.#network, this.#host, this.#address, events),
    });
    for (;;) {
      const session = await this.#pool.reserve(request);
      try {
        return await session.link.exchange(request, caller, session.link, () => session.release());
      } catch (error) {
        // A refused stream retires the session, so the next attempt opens a new connection.
        if (error !== REFUSED_STREAM) {
          throw error;
        }
      }
    }
  }
}
