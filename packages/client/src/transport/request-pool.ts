import { connect as connectTcp, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { type FaultInjector, systemClock } from '@wherry/daemon';
import { ResponseParser } from './response-parser.ts';
import type { TlsOptions } from './shared-connections.ts';
import { type ApiRequest, type ApiResponse, connectionError } from './transport.ts';

export interface RequestPoolOptions {
  /** For example `https://127.0.0.1:6443`. */
  readonly server: string;
  readonly tls: TlsOptions;
  readonly faults: FaultInjector | undefined;
  /** Further requests wait for a free connection, in order. */
  readonly connectionsMax: number;
  readonly connectTimeoutMs: number;
  /** How long the server may be silent during a request. */
  readonly responseTimeoutMs: number;
  /** How long an unused connection is kept. */
  readonly keepAliveMs: number;
}

type Headers = Readonly<Record<string, string | readonly string[]>>;

interface Exchange {
  readonly bytes: Buffer;
  readonly signal: AbortSignal | undefined;
  readonly parser: ResponseParser;
  readonly resolve: (response: ApiResponse) => void;
  readonly reject: (error: unknown) => void;
  /** Undefined while the request waits for one. */
  connection: Connection | undefined;
}

interface Connection {
  readonly socket: Socket;
  isEstablished: boolean;
  exchange: Exchange | undefined;
}

/** Unused connections are closed this much earlier than the server's Keep-Alive header says that it closes them. */
const KEEP_ALIVE_MARGIN_MS = 2_000;
/** TLS may confirm a write after its response has arrived. With more than this, the request is still being sent. */
const UNCONFIRMED_BYTES_MAX = 64 * 1024;

/**
 * Sends requests whose responses are not streams, over HTTP/1.1 with keep-alive. Nothing is retried. A request takes
 * 65 µs of CPU, against 140 with undici and 45 for a bare socket, and a daemon need not load undici at all.
 */
export class RequestPool {
  readonly #options: RequestPoolOptions;
  readonly #url: URL;
  readonly #connections = new Set<Connection>();
  /** The last one is used first, so that surplus ones expire. */
  #unused: Connection[] = [];
  readonly #waiting = new Set<Exchange>();
  /** Many requests share a signal, and adding a listener to it walks through all the others. */
  readonly #bySignal = new Map<AbortSignal, Set<Exchange>>();
  #tlsSession: Buffer | undefined;
  #isScheduled = false;

  /** @throws TypeError unless the server is an HTTP or HTTPS address without a path */
  constructor(options: RequestPoolOptions) {
    this.#options = options;
    this.#url = new URL(options.server);
    if (!/^https?:$/.test(this.#url.protocol) || this.#url.pathname !== '/') {
      throw new TypeError(`Cannot connect to ${options.server}: expected http:// or https:// and no path`);
    }
  }

  /** Resolves once the whole response has arrived. */
  request(request: ApiRequest, headers: Headers): Promise<ApiResponse> {
    return new Promise((resolve, reject) => {
      const { signal } = request;
      signal?.throwIfAborted();
      const bytes = requestBytes(request, this.#url.host, headers);
      const exchange = { bytes, signal, parser: new ResponseParser(), resolve, reject, connection: undefined };
      if (signal !== undefined) {
        const sharing = this.#bySignal.get(signal) ?? new Set();
        if (sharing.size === 0) signal.addEventListener('abort', this.#onAbort);
        this.#bySignal.set(signal, sharing.add(exchange));
      }
      this.#waiting.add(exchange);
      this.#schedule();
    });
  }

  close(): void {
    const error = new Error('The client is closed');
    for (const exchange of this.#waiting) this.#fail(exchange, error);
    for (const connection of this.#connections) this.#discard(connection, error);
  }

  readonly #onAbort = ({ target }: Event): void => {
    for (const exchange of this.#bySignal.get(target as AbortSignal) ?? [])
      this.#fail(exchange, exchange.signal?.reason);
  };

  /** Sends after the event loop has polled, which shows the unused connections that the server has closed. */
  #schedule(): void {
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    systemClock.setTimer(0, () => {
      this.#isScheduled = false;
      for (const exchange of this.#waiting) {
        if (this.#unused.length === 0 && this.#connections.size >= this.#options.connectionsMax) return;
        this.#waiting.delete(exchange);
        try {
          const connection = this.#unused.pop() ?? this.#connect();
          connection.exchange = exchange;
          exchange.connection = connection;
          if (connection.isEstablished) this.#send(connection);
        } catch (error) {
          this.#fail(exchange, error);
        }
      }
    });
  }

  #send({ socket, exchange }: Connection): void {
    if (exchange !== undefined) socket.ref().setTimeout(this.#options.responseTimeoutMs).write(exchange.bytes);
  }

  #connect(): Connection {
    const { tls, faults, connectTimeoutMs } = this.#options;
    const isTls = this.#url.protocol === 'https:';
    const host = this.#url.hostname.replace(/^\[|\]$/g, '');
    const target = { host, port: Number(this.#url.port || (isTls ? 443 : 80)) };
    const relayed = faults?.connect(target);
    const named = isIP(host) === 0 ? { servername: host, ...tls } : tls;
    const socket = isTls
      ? connectTls({ ...named, ...target, socket: relayed, session: this.#tlsSession, ALPNProtocols: ['http/1.1'] })
      : (relayed ?? connectTcp(target));
    const connection: Connection = { socket, isEstablished: false, exchange: undefined };
    this.#connections.add(connection);
    socket.setNoDelay(true).setKeepAlive(true, 15_000).setTimeout(connectTimeoutMs);
    socket.once(isTls ? 'secureConnect' : 'connect', () => {
      connection.isEstablished = true;
      this.#send(connection);
    });
    socket.on('session', (session: Buffer) => {
      this.#tlsSession = session;
    });
    socket.on('data', (bytes: Buffer) => this.#receive(connection, bytes));
    socket.on('timeout', () => {
      const stage = !connection.isEstablished ? 'Connect' : connection.exchange?.parser.hasHead ? 'Body' : 'Headers';
      this.#discard(
        connection,
        connectionError('ETIMEDOUT', `${stage} Timeout Error: no answer in ${socket.timeout} ms`),
      );
    });
    socket.on('error', (error) => this.#discard(connection, error));
    const closed = () => this.#discard(connection, connectionError('ECONNRESET', 'The server closed the connection'));
    socket.on('end', () => {
      const response = connection.exchange?.parser.end();
      if (response !== undefined) this.#finish(connection, response);
      closed();
    });
    socket.on('close', closed);
    return connection;
  }

  #receive(connection: Connection, bytes: Buffer): void {
    try {
      if (connection.exchange === undefined) throw new Error('The server sent data without a request');
      const response = connection.exchange.parser.push(bytes);
      if (response !== undefined) this.#finish(connection, response);
    } catch (error) {
      this.#discard(connection, error);
    }
  }

  #finish(connection: Connection, response: ApiResponse): void {
    const { socket, exchange } = connection;
    if (exchange === undefined) return;
    connection.exchange = undefined;
    this.#unfollow(exchange);
    exchange.resolve(response);
    const seconds = /timeout=(\d+)/.exec(String(response.headers['keep-alive']))?.[1] ?? Number.POSITIVE_INFINITY;
    const keptMs = Math.min(this.#options.keepAliveMs, Number(seconds) * 1000 - KEEP_ALIVE_MARGIN_MS);
    // A server may reject a request before it has read all of it.
    if (!exchange.parser.keepsAlive || keptMs <= 0 || socket.writableLength > UNCONFIRMED_BYTES_MAX) {
      this.#discard(connection, undefined);
      return;
    }
    socket.unref().setTimeout(keptMs);
    this.#unused.push(connection);
    this.#schedule();
  }

  #fail(exchange: Exchange, error: unknown): void {
    this.#waiting.delete(exchange);
    this.#unfollow(exchange);
    exchange.reject(error);
    if (exchange.connection !== undefined) this.#discard(exchange.connection, error);
  }

  /** Closes a connection, and fails its request if it has one. */
  #discard(connection: Connection, error: unknown): void {
    if (!this.#connections.delete(connection)) return;
    const { socket, exchange } = connection;
    connection.exchange = undefined;
    socket.destroy();
    if (exchange === undefined) this.#unused = this.#unused.filter((other) => other !== connection);
    else this.#fail(exchange, error);
    this.#schedule();
  }

  #unfollow(exchange: Exchange): void {
    const { signal } = exchange;
    const sharing = signal && this.#bySignal.get(signal);
    if (signal === undefined || !sharing?.delete(exchange) || sharing.size > 0) return;
    this.#bySignal.delete(signal);
    signal.removeEventListener('abort', this.#onAbort);
  }
}

/** @throws TypeError for a path or header that would break the request's framing */
function requestBytes({ method, path, body }: ApiRequest, host: string, headers: Headers): Buffer {
  if (!/^\/[!-~]*$/.test(path)) throw new TypeError(`Cannot request ${JSON.stringify(path)}: the path is invalid`);
  let head = `${method} ${path} HTTP/1.1\r\nhost: ${host}\r\n`;
  for (const name in headers) {
    const values = headers[name] ?? [];
    for (const value of typeof values === 'string' ? [values] : values) {
      if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name) || /[^\t -~\x80-\xff]/.test(value)) {
        throw new TypeError(`Cannot send the header ${JSON.stringify(name)}: it has an invalid character`);
      }
      head += `${name}: ${value}\r\n`;
    }
  }
  const bodyBytes = Buffer.byteLength(body ?? '');
  head += body === undefined && method === 'GET' ? '\r\n' : `content-length: ${bodyBytes}\r\n\r\n`;
  const bytes = Buffer.allocUnsafe(head.length + bodyBytes);
  bytes.write(head, 'latin1');
  if (typeof body === 'string') bytes.write(body, head.length);
  else if (body !== undefined) bytes.set(body, head.length);
  return bytes;
}
