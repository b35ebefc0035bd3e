import { type ClientRequest, request as httpRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { type Agent, request as httpsRequest, type RequestOptions } from 'node:https';
import { serviceUnavailable } from '@wherry/api';
import { type Clock, readAtMost } from '@wherry/daemon';
import { formatHostPort, HEADER_BYTES_MAX, messageOf, withLengthLast } from '@wherry/formats';
import { drained } from '../request/drained.ts';

/** Timeout until the response headers arrive. */
const RESPONSE_TIMEOUT_MS = 30_000;

export interface OutgoingRequest {
  /** Holds the connections and their TLS options. */
  readonly agent: Agent;
  readonly host: string;
  readonly port: number;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly signal: AbortSignal;
  readonly responseTimeoutMs?: number;
  /** The timeout ends once there is a connection, as for upstream's long-running requests. */
  readonly isLongRunning?: boolean;
}

/** Sends a request and resolves with its response, whatever its status. @throws StatusError ServiceUnavailable */
export function sendRequest(
  request: OutgoingRequest,
  body: AsyncIterable<Uint8Array> | undefined,
  clock: Clock,
): Promise<IncomingMessage> {
  const { responseTimeoutMs = RESPONSE_TIMEOUT_MS, isLongRunning, headers, ...target } = request;
  return new Promise((resolve, reject) => {
    const options = { ...target, headers: headers as Record<string, string | string[]> };
    let canRetry = target.method === 'GET' && body === undefined;
    const outgoing = openRequest('https', options).once('response', (response) => {
      canRetry = false;
      timer.cancel();
      resolve(response);
    });
    const timer = clock.setTimer(responseTimeoutMs, () =>
      outgoing.destroy(
        new Error(`no answer from ${formatHostPort(target.host, target.port)} in ${responseTimeoutMs} ms`),
      ),
    );
    if (isLongRunning) {
      outgoing.once('socket', (socket) =>
        outgoing.reusedSocket ? timer.cancel() : socket.once('secureConnect', () => timer.cancel()),
      );
    }
    outgoing.on('error', (cause: NodeJS.ErrnoException) => {
      timer.cancel();
      // The server may close an idle connection just as it is reused. Each retry uses up one pooled connection.
      if (canRetry && outgoing.reusedSocket && cause.code === 'ECONNRESET') resolve(sendRequest(request, body, clock));
      else reject(unreachable(target, cause));
    });
    void pump(body, outgoing);
  });
}

/** Node's `request`, but with Go's limits on the headers of the response, and with header values sent as they are. */
export function openRequest(scheme: 'http' | 'https', options: RequestOptions): ClientRequest {
  const headers = withLengthLast({ ...options.headers } as OutgoingHttpHeaders);
  const send = scheme === 'http' ? httpRequest : httpsRequest;
  return Object.assign(send({ ...options, headers, maxHeaderSize: HEADER_BYTES_MAX }), { maxHeadersCount: 0 });
}

/** Streams a body to a request and ends it. */
export async function pump(body: AsyncIterable<Uint8Array> | undefined, outgoing: ClientRequest): Promise<void> {
  try {
    for await (const chunk of body ?? []) {
      // Keep draining the body, because the client's connection may be reused.
      if (outgoing.destroyed) continue;
      // Otherwise Node sends a GET's body without framing, and the backend reads it as further requests from this
      // server.
      outgoing.useChunkedEncodingByDefault = true;
      if (!outgoing.write(chunk)) await drained(outgoing);
    }
    outgoing.end();
  } catch (error) {
    outgoing.destroy(error as Error);
  }
}

export function unreachable({ host, port }: { readonly host: string; readonly port: number }, cause: unknown): Error {
  return serviceUnavailable(`error dialing backend ${formatHostPort(host, port)}: ${messageOf(cause)}`, { cause });
}

/** @throws Error when the body is longer than `bytesMax` */
export async function readBodyText(response: IncomingMessage, bytesMax: number): Promise<string> {
  return (await readAtMost(response, bytesMax, `the response is longer than ${bytesMax} bytes`)).toString('utf8');
}
