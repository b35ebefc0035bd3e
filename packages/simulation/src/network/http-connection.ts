import {
  type ApiRequest,
  type ApiResponse,
  connectionError,
  HEADERS_TIMEOUT_MS,
  type Link,
  type LinkEvents,
  WholeBody,
} from '@wherry/client';
import { ChunkQueue, WINDOW_BYTES } from './chunk-queue.ts';
import type { Connection, Network, NetworkHost } from './network.ts';

/** A client gets at most this much at a time, as from a socket. */
const READ_BYTES_MAX = 64 << 10;

/** The subject of a client certificate. The simulation has no TLS, and believes it. */
export interface Identity {
  readonly name: string;
  readonly groups: readonly string[];
}

export interface HttpService {
  /**
   * A simulated HTTP server. The request's signal aborts when the client is gone. A rejection resets the stream.
   * @param client the same for all requests that would share a real connection
   */
  (request: ApiRequest, caller: Identity | undefined, client: object): Promise<ApiResponse>;
  /** The service relays TCP, so handshakes and pings reach it as requests, which it passes on. */
  readonly isRelay?: true;
}

/** A handshake of TLS or a ping of HTTP/2, which the server's process answers without its service. */
const PING: ApiRequest = { method: 'GET', path: '*', hasClientGoTimeouts: true };
const PONG: ApiResponse = { status: 200, headers: {}, body: new WholeBody(Buffer.alloc(0)) };

/** The server no longer listens, and has not processed the request. A real one has sent GOAWAY by then. */
export const REFUSED_STREAM = new Error('the server takes no new stream');
/** All requests share this one abort reason, because a stack trace for each is costly. */
const clientGone = new Error('the client has closed the connection');

/** What the client does when a part of a response arrives. */
interface Receiver {
  whole(response: ApiResponse): void;
  streamed(response: ApiResponse): ChunkQueue;
  ended(): void;
  reset(): void;
}

/** HTTP on one simulated connection: the streams of a session, or a single exchange. */
export class HttpConnection implements Link {
  readonly #network: Network;
  readonly #host: NetworkHost;
  readonly #address: string;
  readonly #session: LinkEvents | undefined;
  readonly #connection: Connection<HttpService>;
  /** On the client's side, each of these functions fails one exchange that is in progress. */
  readonly #exchanges = new Set<(error: unknown) => void>();
  /** The requests that the server's side is answering. */
  readonly #served = new Set<AbortController>();
  #failure: Error | undefined;

  /** @param session without one, the connection closes after its first exchange */
  constructor(network: Network, host: NetworkHost, address: string, session?: LinkEvents) {
    this.#network = network;
    this.#host = host;
    this.#address = address;
    this.#session = session;
    this.#connection = network.connect<HttpService>(host, address);
    this.#connection.onClientReset = (code) => this.destroy(connectionError(code, `connect ${code} ${address}`));
    this.#connection.onServerReset = () => {
      for (const gone of this.#served) {
        gone.abort(clientGone);
      }
    };
    if (session !== undefined) {
      this.#connection.onConnected = () => {
        session.connected();
        this.ping(() => session.opened());
      };
    }
  }

  ping(onAnswer: () => void): void {
    this.exchange(PING, undefined, this).then(onAnswer, (error: Error) => this.destroy(error));
  }

  destroy(error: Error): void {
    this.#failure ??= error;
    this.#session?.closed(error);
    this.#connection.close('client');
    for (const fail of this.#exchanges) {
      fail(error);
    }
  }

  /**
   * @param client as for `HttpService`
   * @param onEnd called once, when the response has arrived completely or the exchange has failed
   */
  exchange(
    request: ApiRequest,
    caller: Identity | undefined,
    client: object,
    onEnd?: () => void,
  ): Promise<ApiResponse> {
    const { signal } = request;
    const gone = new AbortController();
    return new Promise((resolve, reject) => {
      let body: ChunkQueue | undefined;
      const finish = (isComplete: boolean): void => {
        if (!this.#exchanges.delete(fail)) {
          return;
        }
        timeout?.cancel();
        signal?.removeEventListener('abort', onAbort);
        onEnd?.();
        if (this.#session === undefined) {
          this.#connection.close('client');
        } else if (!isComplete) {
          this.#connection.toServer(() => gone.abort(clientGone));
        }
      };
      const fail = (error: unknown): void => {
        finish(false);
        reject(error);
        body?.end(error);
      };
      const onAbort = (): void => fail(signal?.reason);
      const onTimeout = (): void => fail(connectionError('ETIMEDOUT', 'Headers Timeout Error'));
      const timeout = request.hasClientGoTimeouts ? undefined : this.#host.life.setTimer(HEADERS_TIMEOUT_MS, onTimeout);
      this.#exchanges.add(fail);
      if (this.#failure !== undefined || signal?.aborted === true) {
        fail(this.#failure ?? signal?.reason);
        return;
      }
      signal?.addEventListener('abort', onAbort, { once: true });
      const receiver: Receiver = {
        whole: (response) => {
          resolve(response);
          finish(true);
        },
        streamed: (response) => {
          timeout?.cancel();
          body = new ChunkQueue(() => fail(clientGone));
          if (!this.#exchanges.has(fail)) {
            body.end();
          }
          resolve({ ...response, body: this.#host.budget?.metered(body, 'receiver') ?? body });
          return body;
        },
        ended: () => {
          body?.end();
          finish(true);
        },
        reset: () => fail(connectionError('ECONNRESET', `connect ECONNRESET ${this.#address}`)),
      };
      this.#connection.toServer((service) => {
        if (request.path === PING.path && service.isRelay !== true) {
          this.#toClient(() => receiver.whole(PONG));
        } else if (this.#session !== undefined && !this.#network.listens(this.#address)) {
          this.#toClient(() => {
            this.#session?.retired();
            fail(REFUSED_STREAM);
          });
        } else {
          void this.#serve(() => service({ ...request, signal: gone.signal }, caller, client), gone, receiver);
        }
      });
    });
  }

  #toClient(receive: () => void): void {
    this.#connection.toClient(() => {
      this.#session?.heard();
      receive();
    });
  }

  /** The server's side of one exchange. */
  async #serve(answer: () => Promise<ApiResponse>, gone: AbortController, receiver: Receiver): Promise<void> {
    this.#served.add(gone);
    // A stream that waits for its reader when the client leaves never comes to the end of this function.
    gone.signal.addEventListener('abort', () => this.#served.delete(gone), { once: true });
    try {
      const response = await answer();
      if (response.body instanceof WholeBody) {
        this.#toClient(() => receiver.whole(response));
      } else {
        await this.#stream(response, receiver);
      }
    } catch {
      // As on a real connection, the client sees a reset and not the server's reason.
      this.#toClient(receiver.reset);
    } finally {
      // As on a real server, work that outlasts a 504 learns that the exchange is over.
      gone.abort(clientGone);
    }
  }

  async #stream(response: ApiResponse, receiver: Receiver): Promise<void> {
    let body: ChunkQueue;
    this.#toClient(() => {
      body = receiver.streamed(response);
    });
    let unacknowledgedBytes = 0;
    for await (const chunk of response.body) {
      this.#toClient(() => {
        for (let at = 0; at < chunk.length; at += READ_BYTES_MAX) {
          body.write(chunk.subarray(at, at + READ_BYTES_MAX));
        }
      });
      unacknowledgedBytes += chunk.length;
      if (unacknowledgedBytes >= WINDOW_BYTES) {
        await new Promise((resolve) => this.#toClient(() => body.onDrain(() => this.#connection.toServer(resolve))));
        unacknowledgedBytes = 0;
      }
    }
    this.#toClient(receiver.ended);
  }
}
