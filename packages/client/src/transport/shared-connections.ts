import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  constants,
  type OutgoingHttpHeaders,
} from 'node:http2';
import type { TLSSocket } from 'node:tls';
import { closeOnReset, type FaultInjector, type TlsClient } from '@wherry/daemon';
import { hasCode, messageOf } from '@wherry/formats';
import type { ProxyDialer } from './proxy.ts';
import { addressOf } from './proxy-rules.ts';
import { type ApiRequest, type ApiResponse, connectionError, SILENT_MS_MAX } from './transport.ts';

/** Streams per connection; further streams open another connection. The API server allows 250. */
const STREAMS_MAX = 100;
/**
 * Flow-control window of a stream (Go's is twice this). The connection's window is the sum of all stream windows, so an
 * unread stream cannot stall another. It also bounds what a watch receives per event-loop turn of a busy server.
 */
const STREAM_WINDOW_BYTES = 2 << 20;
const CONNECTION_WINDOW_BYTES = STREAMS_MAX * STREAM_WINDOW_BYTES;
/** Node's default of 10 is less than unread streams may buffer, and Node rejects new streams above the limit. */
const SESSION_MEGABYTES_MAX = 2 * (CONNECTION_WINDOW_BYTES >> 20);

/** As Go's client. */
const REFUSED_ATTEMPTS_MAX = 8;

type Http2Request = Omit<ApiRequest, 'headers'> & { readonly headers?: OutgoingHttpHeaders };

export interface SharedConnectionOptions {
  /** For example `https://127.0.0.1:6443`. */
  readonly server: string;
  readonly tls: TlsClient;
  readonly proxy?: ProxyDialer | undefined;
  readonly faults?: FaultInjector | undefined;
  /** Covers the TLS handshake and the server's first SETTINGS frame. */
  readonly connectTimeoutMs: number;
  /** How long to wait for response headers. */
  readonly headersTimeoutMs: number;
  readonly silentMsMax?: number;
}

/**
 * Multiplexes watches and lists as HTTP/2 streams on one connection. A controller-manager has dozens of watches, and a
 * connection for each would cost memory at both ends, a TLS handshake, and more server CPU per event.
 */
export class SharedConnections {
  readonly #options: SharedConnectionOptions;
  /** Closing destroys the sockets, because a session waits forever for writes that a broken socket cannot flush. */
  readonly #sockets = new Set<TLSSocket>();
  #current: Promise<Session | undefined> | undefined;
  #closed = false;

  constructor(options: SharedConnectionOptions) {
    this.#options = options;
  }

  /** @returns undefined when the server does not support HTTP/2 */
  async request(request: Http2Request): Promise<ApiResponse | undefined> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#send(request);
      } catch (error) {
        if (attempt === REFUSED_ATTEMPTS_MAX || !isRefused(error)) throw error;
      }
    }
  }

  async #send({ method, path, headers, body, signal }: Http2Request): Promise<ApiResponse | undefined> {
    signal?.throwIfAborted();
    const session = await this.#reserve();
    if (session === undefined) return undefined;
    try {
      signal?.throwIfAborted();
      const stream = session.http2.request(
        { ...headers, ':method': method, ':path': path },
        { endStream: body === undefined },
      );
      stream.once('close', () => session.streams--);
      if (body !== undefined) stream.end(body);
      return this.#response(stream, signal);
    } catch (error) {
      // No stream was created: release the reservation.
      session.streams--;
      throw error;
    }
  }

  close(): void {
    this.#closed = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  #response(stream: ClientHttp2Stream, signal: AbortSignal | undefined): Promise<ApiResponse> {
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        stream.close(constants.NGHTTP2_CANCEL);
        stream.destroy(toError(signal?.reason));
      };
      signal?.addEventListener('abort', abort, { once: true });
      stream.setTimeout(this.#options.headersTimeoutMs, () =>
        stream.destroy(connectionError('ETIMEDOUT', 'Timed out waiting for response headers')),
      );
      // This listener also keeps a later error from crashing the process after the reader has stopped.
      stream.on('error', reject);
      stream.once('close', () => {
        signal?.removeEventListener('abort', abort);
        reject(connectionError('ECONNRESET', 'The connection was closed before the response headers arrived'));
      });
      stream.once('response', (headers) => {
        stream.setTimeout(0);
        const { [constants.HTTP2_HEADER_STATUS]: status = 0, ...rest } = headers;
        resolve({ status: Number(status), headers: rest, body: bodyOf(stream) });
      });
    });
  }

  /** Reserves one stream on a connection that has capacity, opening a connection if necessary. */
  async #reserve(): Promise<Session | undefined> {
    if (this.#closed) throw new Error('The client is closed');
    this.#current ??= this.#open();
    const opening = this.#current;
    try {
      const session = await opening;
      if (session === undefined) return undefined;
      if (session.streams < STREAMS_MAX) {
        session.streams++;
        return session;
      }
    } catch (error) {
      this.#forget(opening);
      throw error;
    }
    this.#forget(opening);
    return this.#reserve();
  }

  #forget(opening: Promise<Session | undefined>): void {
    if (this.#current === opening) this.#current = undefined;
  }

  async #open(): Promise<Session | undefined> {
    const socket = await this.#connect();
    if (socket.alpnProtocol !== 'h2') {
      socket.destroy();
      return undefined;
    }
    const http2 = connect(this.#options.server, {
      createConnection: () => socket,
      settings: { enablePush: false, initialWindowSize: STREAM_WINDOW_BYTES },
      maxSessionMemory: SESSION_MEGABYTES_MAX,
    });
    closeOnReset(http2);
    const opened = this.#current;
    const retire = (): void => {
      if (opened !== undefined) this.#forget(opened);
    };
    this.#sockets.add(socket);
    // Each stream receives the error itself; here the session is only taken out of use.
    http2.on('error', retire);
    http2.on('goaway', retire);
    http2.on('close', () => {
      this.#sockets.delete(socket);
      retire();
    });
    // The connect timeout lasts until the server's SETTINGS.
    await new Promise<void>((resolve, reject) => {
      http2.once('remoteSettings', () => resolve());
      http2.once('error', reject);
      http2.once('close', () =>
        reject(connectionError('ECONNRESET', 'The connection was closed during the HTTP/2 handshake')),
      );
    });
    socket.removeAllListeners('timeout');
    http2.setLocalWindowSize(CONNECTION_WINDOW_BYTES);
    startHealthCheck(http2, socket, this.#options.silentMsMax ?? SILENT_MS_MAX);
    if (this.#closed) socket.destroy();
    return { http2, streams: 0 };
  }

  async #connect(): Promise<TLSSocket> {
    const { server, tls, proxy, faults, connectTimeoutMs } = this.#options;
    const target = addressOf(new URL(server));
    const below = proxy === undefined ? faults?.connect(target) : await proxy.tunnel(target);
    return new Promise((resolve, reject) => {
      const socket = tls.connect({
        ...target,
        socket: below,
        ALPNProtocols: ['h2', 'http/1.1'],
      });
      socket.setNoDelay(true);
      socket.setTimeout(connectTimeoutMs, () =>
        socket.destroy(connectionError('ETIMEDOUT', `No connection in ${connectTimeoutMs} ms`)),
      );
      socket.once('error', reject);
      socket.once('secureConnect', () => {
        socket.off('error', reject);
        resolve(socket);
      });
    });
  }
}

interface Session {
  readonly http2: ClientHttp2Session;
  streams: number;
}

/**
 * An HTTP/2 stream is `closed` once all of it has arrived, also if nothing was read yet. The iterator of Node.js 24.21
 * takes that for a premature close.
 */
function bodyOf(stream: ClientHttp2Stream): ApiResponse['body'] {
  async function* buffered(): AsyncGenerator<Buffer> {
    for (let chunk = stream.read(); chunk !== null; chunk = stream.read()) yield chunk;
  }
  return {
    [Symbol.asyncIterator]: () => (stream.closed && !stream.destroyed ? buffered() : stream[Symbol.asyncIterator]()),
  };
}

/** A PING health check. Without it, a peer whose host or network has failed would go unnoticed for hours. */
function startHealthCheck(session: ClientHttp2Session, socket: TLSSocket, silentMsMax: number): void {
  let acknowledged = true;
  // Uses the socket's timer, because the session's is reset by every frame that we send.
  const check = (): void => {
    if (!acknowledged || session.destroyed) {
      socket.destroy(connectionError('ETIMEDOUT', `No response to PING in ${silentMsMax} ms`));
      return;
    }
    acknowledged = false;
    session.ping((error) => {
      acknowledged = error === null;
    });
    socket.setTimeout(silentMsMax, check);
  };
  socket.setTimeout(silentMsMax, check);
}

/** The server has begun to close the connection, and has not processed the request (RFC 9113, 8.7). */
function isRefused(error: unknown): boolean {
  const isRefusedStream = hasCode(error, 'ERR_HTTP2_STREAM_ERROR') && messageOf(error).endsWith('REFUSED_STREAM');
  return isRefusedStream || hasCode(error, 'ERR_HTTP2_GOAWAY_SESSION');
}

function toError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
