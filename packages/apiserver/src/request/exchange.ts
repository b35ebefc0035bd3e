// The request and response types between the transports and the handler chain.

import type { Duplex } from 'node:stream';
import type { ClientCertificate } from '@wherry/daemon';

/** A request without its socket. The HTTP/1.1 and HTTP/2 transports implement it, and so do tests. */
export interface ApiRequest {
  readonly method: string;
  /** The path as the client sent it: percent-encoded, and without the query. */
  readonly path: string;
  /** The query string, without the question mark. */
  readonly query: string;
  header(name: string): string | undefined;
  /** All values of a header that may be repeated. */
  headers(name: string): readonly string[];
  /** Lower-case names of all headers. */
  headerNames(): Iterable<string>;
  /** @throws StatusError RequestEntityTooLarge */
  readBody(bytesMax: number): Promise<Buffer>;
  /** The body as a stream, for proxied requests. */
  bodyStream(): AsyncIterable<Uint8Array>;
  readonly peer: Peer;
  /** Lets the open requests of an HTTP/2 connection finish, and accepts no more. */
  closeConnection?(): void;
}

export interface Peer {
  readonly address: string;
  /** The client's certificate, as verified by the client CA. */
  readonly certificate: ClientCertificate;
  /** The same certificate, as verified by the front proxy's CA. */
  readonly proxyCertificate?: ClientCertificate;
}

export type Headers = Record<string, string | readonly string[]>;

/** The sink of a streaming response. `write` returns false when the caller should wait for a drain. */
export interface StreamOutput {
  write(chunk: Uint8Array): boolean;
  end(): void;
  onDrain(listener: () => void): void;
}

export interface BytesResponse {
  readonly kind: 'bytes';
  readonly status: number;
  readonly headers: Headers;
  readonly body: Uint8Array;
  /** The object revision that a write produced, for the audit event. */
  readonly written?: { readonly name: string; readonly revision: number };
}

/** A response whose chunks the transport pulls as the connection drains. */
export interface ChunksResponse {
  readonly kind: 'chunks';
  readonly status: number;
  readonly headers: Headers;
  readonly chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
  /** False for proxied responses, which must be forwarded without buffering. */
  readonly compressible: boolean;
  /** Set for a list. */
  readonly listed?: () => DataSize;
}

export interface DataSize {
  readonly objects: number;
  readonly sizeBytes: number;
}

/** A response that the handler pushes until it ends the output or the signal aborts. Headers are sent at once. */
export interface StreamResponse {
  readonly kind: 'stream';
  readonly status: number;
  readonly headers: Headers;
  run(output: StreamOutput, signal: AbortSignal): void;
}

/** Hands the connection over to another protocol. Only for requests with an Upgrade header. */
export interface UpgradeResponse {
  readonly kind: 'upgrade';
  readonly status: 101;
  readonly headers: Headers;
  /** Takes over the client's socket; `head` holds the bytes that already arrived after the request. */
  join(socket: Duplex, head: Uint8Array): void;
}

export type ApiResponse = BytesResponse | ChunksResponse | StreamResponse | UpgradeResponse;

/** The API server without its transport. API errors are responses; the promise rejects only on a bug. */
export type Handle = (request: ApiRequest, signal: AbortSignal) => Promise<ApiResponse>;
