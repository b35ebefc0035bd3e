import { type ClientRequest, request as httpRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { HEADER_BYTES_MAX, withLengthLast } from '@wherry/formats';
import { drained } from '../request/drained.ts';
import type { OutgoingRequest } from './outbound.ts';

/** Sends a request and resolves with its response, whatever its status. */
export function sendRequest(
  scheme: 'http' | 'https',
  request: OutgoingRequest,
  connection: Pick<RequestOptions, 'agent' | 'createConnection'>,
): Promise<IncomingMessage> {
  const { body, onConnect, headers, ...target } = request;
  return new Promise((resolve, reject) => {
    const options = { ...target, ...connection, headers: headers as OutgoingHttpHeaders };
    // A stream cannot be sent a second time.
    let canRetry = body === undefined ? target.method === 'GET' : typeof body === 'string';
    const outgoing = openRequest(scheme, options);
    outgoing.once('response', (response) => {
      canRetry = false;
      resolve(response);
    });
    if (onConnect !== undefined) {
      outgoing.once('socket', (socket) => {
        if (outgoing.reusedSocket) onConnect();
        else socket.once('secureConnect', onConnect);
      });
    }
    outgoing.on('error', (error: NodeJS.ErrnoException) => {
      // The server may close an idle connection just as it is reused. Each retry uses up one pooled connection.
      const isStale = outgoing.reusedSocket && error.code === 'ECONNRESET';
      if (isStale && canRetry && !target.signal.aborted) resolve(sendRequest(scheme, request, connection));
      else reject(error);
    });
    if (typeof body === 'string') outgoing.end(body);
    else void pump(body, outgoing);
  });
}

/** Node's `request`, but with Go's limits on the headers of the response, and with header values sent as they are. */
export function openRequest(scheme: 'http' | 'https', options: RequestOptions): ClientRequest {
  const headers = withLengthLast({ ...options.headers } as OutgoingHttpHeaders);
  const send = scheme === 'http' ? httpRequest : httpsRequest;
  const outgoing = send({ ...options, headers, maxHeaderSize: HEADER_BYTES_MAX });
  // Node has no option for this. 0 lifts the limit.
  outgoing.maxHeadersCount = 0;
  return outgoing;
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
