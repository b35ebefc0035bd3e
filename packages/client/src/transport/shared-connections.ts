import { type ClientHttp2Stream, constants, type OutgoingHttpHeaders } from 'node:http2';
import type { Clock } from '@wherry/daemon';
import { hasCode, messageOf } from '@wherry/formats';
import type { Session } from './session.ts';
import { SessionPool } from './session-pool.ts';
import { Http2Unsupported, SocketLink, type SocketLinkOptions, STREAMS_MAX } from './socket-link.ts';
import { type ApiRequest, type ApiResponse, connectionError } from './transport.ts';

/** A refused request is tried this many times at most, as in Go's client. */
const REFUSED_ATTEMPTS_MAX = 8;

type Http2Request = Omit<ApiRequest, 'headers'> & { readonly headers?: OutgoingHttpHeaders };

export interface SharedConnectionOptions extends SocketLinkOptions {
  readonly clock: Clock;
  /** How long to wait for response headers. */
  readonly headersTimeoutMs: number;
}

/**
 * Multiplexes watches and lists as HTTP/2 streams on one connection. A controller-manager has dozens of watches, and a
 * connection for each would cost memory at both ends, a TLS handshake, and more server CPU per event.
 */
export class SharedConnections {
  readonly #headersTimeoutMs: number;
  readonly #pool: SessionPool<SocketLink>;
  #isSupported = true;

  constructor(options: SharedConnectionOptions) {
    this.#headersTimeoutMs = options.headersTimeoutMs;
    this.#pool = new SessionPool({
      clock: options.clock,
      streamsMax: STREAMS_MAX,
      connect: (events) => new SocketLink(options, events),
    });
  }

  /** @returns undefined when the server does not support HTTP/2 */
  async request(request: Http2Request): Promise<ApiResponse | undefined> {
    for (let attempt = 1; this.#isSupported; attempt++) {
      try {
        return await this.#send(request);
      } catch (error) {
        if (error instanceof Http2Unsupported) {
          this.#isSupported = false;
        } else if (attempt === REFUSED_ATTEMPTS_MAX || !isRefused(error)) {
          throw error;
        }
      }
    }
    return undefined;
  }

  closeIdle(): void {
    this.#pool.closeIdle();
  }

  close(): void {
    this.#pool.close();
  }

  async #send(request: Http2Request): Promise<ApiResponse> {
    const { method, path, headers, body, signal } = request;
    const session = await this.#pool.reserve(request);
    try {
      signal?.throwIfAborted();
      const stream = session.link.http2.request(
        { ...headers, ':method': method, ':path': path },
        { endStream: body === undefined },
      );
      stream.once('close', () => session.release());
      if (body !== undefined) {
        stream.end(body);
      }
      return this.#response(session, stream, request);
    } catch (error) {
      // No stream was created.
      session.release();
      throw error;
    }
  }

  #response(session: Session<SocketLink>, stream: ClientHttp2Stream, request: Http2Request): Promise<ApiResponse> {
    const { signal } = request;
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        stream.close(constants.NGHTTP2_CANCEL);
        stream.destroy(toError(signal?.reason));
      };
      signal?.addEventListener('abort', abort, { once: true });
      if (request.hasClientGoTimeouts !== true) {
        stream.setTimeout(this.#headersTimeoutMs, () =>
          stream.destroy(connectionError('ETIMEDOUT', 'Timed out waiting for response headers')),
        );
      }
      // This listener also keeps a later error from crashing the process after the reader has stopped.
      stream.on('error', reject);
      stream.once('close', () => {
        signal?.removeEventListener('abort', abort);
        reject(connectionError('ECONNRESET', 'The connection was closed before the response headers arrived'));
      });
      stream.once('response', (headers) => {
        session.heard();
        stream.setTimeout(0);
        const { [constants.HTTP2_HEADER_STATUS]: status = 0, ...rest } = headers;
        resolve({ status: Number(status), headers: rest, body: bodyOf(session, stream) });
      });
    });
  }
}

/**
 * An HTTP/2 stream is `closed` once all of it has arrived, also if nothing was read yet. The iterator of Node.js 24.21
 * takes that for a premature close.
 */
function bodyOf(session: Session<SocketLink>, stream: ClientHttp2Stream): ApiResponse['body'] {
  async function* buffered(): AsyncGenerator<Buffer> {
    for (let chunk = stream.read(); chunk !== null; chunk = stream.read()) {
      yield chunk;
    }
  }
  function arriving(): AsyncIterator<Buffer> {
    const chunks = stream[Symbol.asyncIterator]();
    return {
      // Node.js does not report frames. A reader that asks for the next chunk has just got one.
      next() {
        session.heard();
        return chunks.next();
      },
      return: async () => (await chunks.return?.()) ?? { done: true, value: undefined },
    };
  }
  return { [Symbol.asyncIterator]: () => (stream.closed && !stream.destroyed ? buffered() : arriving()) };
}

/** The server has begun to close the connection, and has not processed the request (RFC 9113, 8.7). */
function isRefused(error: unknown): boolean {
  const isRefusedStream = hasCode(error, 'ERR_HTTP2_STREAM_ERROR') && messageOf(error).endsWith('REFUSED_STREAM');
  return isRefusedStream || hasCode(error, 'ERR_HTTP2_GOAWAY_SESSION');
}

function toError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
