// The interface to all connections that this server opens, except those to the store and for login.

import type { IncomingHttpHeaders } from 'node:http';
import { serviceUnavailable } from '@wherry/api';
import { type Clock, HEADERS_TIMEOUT, inGoWording, readAtMost, type TlsSettings } from '@wherry/daemon';
import { formatHostPort, messageOf } from '@wherry/formats';
import type { ApiRequest, ChunksResponse, UpgradeResponse } from '../request/exchange.ts';
import type { Proxied } from './proxied-url.ts';

/** Timeout until the response headers arrive. */
const RESPONSE_TIMEOUT_MS = 30_000;

/** Implemented with sockets in `node-outbound.ts`, and by the simulation. */
export interface Outbound {
  /**
   * Keep-alive connections over TLS.
   * @throws Error for a CA bundle or a key pair that cannot be used
   */
  pooled(tls: TlsSettings, limits?: { readonly maxSockets: number; readonly timeout: number }): Connections;
  /** A connection for each request, to pods and Services. As upstream, certificates are not verified. */
  unpooled(isSecure: boolean): Connections;
  /** All addresses of a host name. Rejects if it has none. */
  lookUp(hostname: string): Promise<readonly string[]>;
  /** The body of a proxied HTML page, decompressed, with links that lead through the proxy. */
  rewritePage(page: ChunksResponse['chunks'], encoding: string, proxied: Proxied): Promise<ChunksResponse['chunks']>;
}

export interface Connections {
  /** Resolves with the response, whatever its status. Rejects with the connection's error. */
  send(request: OutgoingRequest): Promise<BackendResponse>;
  /** Forwards a request that has an Upgrade header. */
  upgrade(request: ApiRequest, target: UpgradeTarget, onFailure: (error: unknown) => void): UpgradeResponse;
  close(): void;
}

export interface PodName {
  readonly namespace: string;
  readonly name: string;
}

export interface Destination {
  readonly host: string;
  readonly port: number;
  /** The pod that has this address, if any. */
  readonly pod?: PodName | undefined;
}

export interface OutgoingRequest extends Destination {
  readonly method: string;
  /** Path and query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly body?: string | AsyncIterable<Uint8Array> | undefined;
  readonly signal: AbortSignal;
  /** Called once there is a connection. */
  readonly onConnect?: (() => void) | undefined;
}

/** The backend of an upgraded connection. */
export interface UpgradeTarget extends Destination {
  /** Path and query. */
  readonly path: string;
  /** Added to the client's headers. */
  readonly headers?: Readonly<Record<string, readonly string[]>>;
  /** Set for a kubelet, which may need the client's WebSocket translated to SPDY. */
  readonly stream?: 'exec' | 'attach' | 'portforward';
}

/** The part of Node's IncomingMessage that is needed. */
export interface BackendResponse extends AsyncIterable<Uint8Array> {
  readonly statusCode?: number | undefined;
  readonly headers: IncomingHttpHeaders;
  /** Names and values in turn. */
  readonly rawHeaders: readonly string[];
}

export interface TimedRequest extends OutgoingRequest {
  readonly responseTimeoutMs?: number;
  /** The timeout ends once there is a connection, as for upstream's long-running requests. */
  readonly isLongRunning?: boolean;
}

/**
 * Sends a request and resolves with its response, whatever its status.
 * @throws StatusError ServiceUnavailable
 */
export async function sendInTime(
  connections: Connections,
  { responseTimeoutMs = RESPONSE_TIMEOUT_MS, isLongRunning, ...request }: TimedRequest,
  clock: Clock,
): Promise<BackendResponse> {
  const late = new AbortController();
  const timer = clock.setTimer(responseTimeoutMs, () => late.abort(new Error(HEADERS_TIMEOUT)));
  const signal = AbortSignal.any([request.signal, late.signal]);
  try {
    return await connections.send({ ...request, signal, onConnect: isLongRunning ? () => timer.cancel() : undefined });
  } catch (error) {
    throw unreachable(request, late.signal.reason ?? error);
  } finally {
    timer.cancel();
  }
}

export function unreachable({ host, port }: Destination, cause: unknown): Error {
  return serviceUnavailable(`error dialing backend ${formatHostPort(host, port)}: ${inGoWording(messageOf(cause))}`, {
    cause,
  });
}

/** @throws Error when the body is longer than `bytesMax` */
export async function readBodyText(response: BackendResponse, bytesMax: number): Promise<string> {
  return (await readAtMost(response, bytesMax, `the response is longer than ${bytesMax} bytes`)).toString('utf8');
}
