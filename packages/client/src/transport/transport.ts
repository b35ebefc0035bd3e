import { readAtMost } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';

/** One request to the API server. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Path and query, for example `/api/v1/pods?limit=500`. */
  readonly path: string;
  /** A list is sent as repeated headers. */
  readonly headers?: Readonly<Record<string, string | string[]>>;
  readonly body?: string | Uint8Array;
  readonly signal?: AbortSignal;
  /** The request may share an HTTP/2 connection with others. It pays for GETs that are numerous or long-lived. */
  readonly multiplexed?: boolean;
  /** Whether a multiplexed request has client-go's timeouts: 30 s for a dial, and none for the response's headers. */
  readonly hasClientGoTimeouts?: boolean;
  /** The body is not a stream, so a long pause in it means that the connection is broken. */
  readonly whole?: boolean;
  /** A GET that is not sent again when its connection breaks: a log, as with client-go's `Stream`, or a poll. */
  readonly failsWhenBroken?: boolean;
  /** An informer's list, for which client-go sends a watch that begins with the state. */
  readonly isInformerList?: boolean;
  /** Set by `withRetries` on a request that it sends again. */
  readonly isRetry?: boolean;
  /** `withRetries` awaits this before it sends the request again. */
  readonly beforeRetry?: () => Promise<void>;
}

export interface ApiResponse {
  readonly status: number;
  /** The names of the headers are in lower case. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** The streamed body. Read it once, or abort the request's signal to discard it. */
  readonly body: AsyncIterable<Uint8Array>;
}

/** How requests reach an API server: over HTTP, or directly in the same process (tests, simulation). */
export interface Transport {
  /** Rejects only when no response arrives. Any HTTP status resolves. */
  request(request: ApiRequest): Promise<ApiResponse>;
  /** Makes later requests use new connections, where the transport has a pool of them. Open watches stay. */
  closeIdleConnections?(): void;
  close(): Promise<void>;
}

/** Timeout for response headers and for a pause in a body. The server itself responds with 504 after 60 s. */
export const HEADERS_TIMEOUT_MS = 65_000;
export const CONNECT_TIMEOUT_MS = 10_000;
/** A client pings an HTTP/2 connection this long after the last frame from it. */
export const SILENT_MS_MAX = 30_000;

/** A connection error that the transport detected itself, with the matching system error code. */
export function connectionError(
  code: 'ETIMEDOUT' | 'ECONNRESET' | 'ECONNREFUSED' | 'EHOSTUNREACH',
  message: string,
): Error {
  return Object.assign(new Error(message), { code });
}

/** The peer closed or reset the connection, in the words of Node.js, its HTTP/2 and undici. */
export function isBroken(error: unknown): boolean {
  return hasCode(error, 'ECONNRESET', 'EPIPE', 'ERR_HTTP2_STREAM_CANCEL', 'ERR_HTTP2_GOAWAY_SESSION', 'UND_ERR_SOCKET');
}

export function isTimeout(error: unknown): boolean {
  return hasCode(error, 'ETIMEDOUT', 'UND_ERR_CONNECT_TIMEOUT');
}

/** Limit for a buffered body. The full list of a large cluster fits. */
export const BODY_BYTES_MAX = 1024 * 1024 * 1024;
export const BODY_TOO_LARGE = `Response body is larger than ${BODY_BYTES_MAX} bytes`;

/** A body that has arrived completely. */
export class WholeBody implements AsyncIterable<Uint8Array> {
  readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    yield this.bytes;
  }
}

export function readBody({ body }: ApiResponse): Promise<Buffer> {
  return body instanceof WholeBody ? Promise.resolve(body.bytes) : readAtMost(body, BODY_BYTES_MAX, BODY_TOO_LARGE);
}
