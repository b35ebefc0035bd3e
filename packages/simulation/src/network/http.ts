import {
  type ApiRequest,
  type ApiResponse,
  connectionError,
  HEADERS_TIMEOUT_MS,
  SILENT_MS_MAX,
  type Transport,
  WholeBody,
} from '@wherry/client';
import type { Timer } from '@wherry/daemon';
import type { Budget } from '../capacity/budget.ts';
import { ChunkQueue, WINDOW_BYTES } from './chunk-queue.ts';
import type { Connection, Network, NetworkHost } from './network.ts';

/** A client gets at most this much at a time, as from a socket. */
const READ_BYTES_MAX = 64 << 10;

/** The subject of a client certificate. The simulation has no TLS, and believes it. */
export interface Identity {
  readonly name: string;
  readonly groups: readonly string[];
}

/**
 * A simulated HTTP server. The request's signal aborts when the client is gone. A rejection resets the connection.
 * @param client the same for all requests that would share a real connection
 */
export type HttpService = (request: ApiRequest, caller: Identity | undefined, client: object) => Promise<ApiResponse>;

/** Sends a process's requests to the `HttpService` at an address, with the timeouts of the real transport. */
export class HttpTransport implements Transport {
  readonly #network: Network;
  readonly #host: NetworkHost;
  readonly #address: string;
  readonly #identity: Identity | undefined;
  /** How to fail each exchange that is in progress. */
  readonly #exchanges = new Set<(error: unknown) => void>();
  #ping: Timer | undefined;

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

  async #requestWithin(budget: Budget, request: ApiRequest, caller: Identity | undefined): Promise<ApiResponse> {
    await budget.spend(budget.costs.requestMs, request.signal);
    const response = await this.#request(request, caller);
    if (response.body instanceof WholeBody)
      await budget.transfer({ objects: 0, sizeBytes: response.body.bytes.length }, request.signal);
    return response;
  }

  #request(request: ApiRequest, caller: Identity | undefined): Promise<ApiResponse> {
    const { signal } = request;
    if (signal?.aborted === true) return Promise.reject(signal.reason);
    return new Promise((resolve, reject) => {
      const connection = this.#network.connect<HttpService>(this.#host, this.#address);
      const finish = (): void => {
        timeout.cancel();
        signal?.removeEventListener('abort', onAbort);
        this.#exchanges.delete(fail);
        connection.close('client');
      };
      let body: ChunkQueue | undefined;
      const fail = (error: unknown): void => {
        finish();
        reject(error);
        body?.end(error);
      };
      const onAbort = (): void => fail(signal?.reason);
      const timeout = this.#host.life.setTimer(HEADERS_TIMEOUT_MS, () =>
        fail(connectionError('ETIMEDOUT', 'Headers Timeout Error')),
      );
      signal?.addEventListener('abort', onAbort, { once: true });
      this.#exchanges.add(fail);
      connection.onClientReset = (code) => fail(connectionError(code, `connect ${code} ${this.#address}`));
      const whole = (response: ApiResponse): void => {
        resolve(response);
        finish();
      };
      const streamed = (response: ApiResponse): ChunkQueue => {
        timeout.cancel();
        this.#keepPinging();
        body = new ChunkQueue(finish);
        resolve({ ...response, body: this.#host.budget?.metered(body, 'receiver') ?? body });
        return body;
      };
      connection.toServer((service) => {
        const answer = (gone: AbortSignal) => service({ ...request, signal: gone }, caller, this);
        void serve(answer, connection, { whole, streamed });
      });
    });
  }

  async close(): Promise<void> {
    this.#ping?.cancel();
    this.#failAll(new Error('The client is closed'));
  }

  #failAll(error: Error): void {
    for (const fail of [...this.#exchanges]) fail(error);
  }

  /** Without pings, a watch would wait forever for a server that is cut off or paused. */
  #keepPinging(): void {
    if (this.#ping !== undefined) return;
    const connection = this.#network.connect<HttpService>(this.#host, this.#address);
    let isAnswered = false;
    const answered = (): void => {
      isAnswered = true;
    };
    connection.onClientReset = answered;
    connection.toServer(() => connection.toClient(answered));
    this.#ping = (this.#host.routine ?? this.#host.life).setTimer(SILENT_MS_MAX, () => {
      this.#ping = undefined;
      connection.close('client');
      if (!isAnswered) this.#failAll(connectionError('ETIMEDOUT', `${this.#address} does not answer a ping`));
      else if (this.#exchanges.size > 0) this.#keepPinging();
    });
  }
}

/** What the client does with a response when it arrives. */
interface Receiver {
  whole(response: ApiResponse): void;
  streamed(response: ApiResponse): ChunkQueue;
}

/** The server's side of one exchange. */
async function serve(
  answer: (gone: AbortSignal) => Promise<ApiResponse>,
  connection: Connection<HttpService>,
  receiver: Receiver,
): Promise<void> {
  const gone = new AbortController();
  connection.onServerReset = () => gone.abort(clientGone);
  try {
    const response = await answer(gone.signal);
    if (response.body instanceof WholeBody) return connection.toClient(() => receiver.whole(response));
    let body: ChunkQueue;
    connection.toClient(() => {
      body = receiver.streamed(response);
    });
    let unacknowledgedBytes = 0;
    for await (const chunk of response.body) {
      connection.toClient(() => {
        for (let at = 0; at < chunk.length; at += READ_BYTES_MAX) body.write(chunk.subarray(at, at + READ_BYTES_MAX));
      });
      unacknowledgedBytes += chunk.length;
      if (unacknowledgedBytes < WINDOW_BYTES) continue;
      await new Promise((resolve) => connection.toClient(() => body.onDrain(() => connection.toServer(resolve))));
      unacknowledgedBytes = 0;
    }
    connection.toClient(() => body.end());
  } catch {
    // As on a real connection, the client sees a reset and not the server's reason.
  } finally {
    connection.close('server');
    // As on a real server, work that outlasts a 504 learns that the exchange is over.
    gone.abort(clientGone);
  }
}

/** One reason for all requests, because a stack trace for each is costly. */
const clientGone = new Error('the client has closed the connection');
