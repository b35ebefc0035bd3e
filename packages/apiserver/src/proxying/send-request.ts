import { type ClientRequest, request as httpRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { isClosedByPeer, isReplayable } from '@wherry/daemon';
import { HEADER_BYTES_MAX, omit, withLengthLast } from '@wherry/formats';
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
    const isSafe = isReplayable(target.method, headers);
    // A stream cannot be sent a second time, unless it turns out to be empty.
    let canRetry = body === undefined ? isSafe : typeof body === 'string';
    let isAnswered = false;
    const outgoing = openRequest(scheme, options);
    outgoing.once('response', (response) => {
      isAnswered = true;
      resolve(response);
    });
    if (onConnect !== undefined) {
      outgoing.once('socket', (socket) => {
        if (outgoing.reusedSocket) {
          onConnect();
        } else {
          socket.once('secureConnect', onConnect);
        }
      });
    }
    outgoing.on('error', (error) => {
      // The server may close an idle connection just as it is reused. Each retry uses up one pooled connection.
      const isStale = outgoing.reusedSocket && !isAnswered && isClosedByPeer(error);
      const again = typeof body === 'string' ? request : omit(request, 'body');
      if (isStale && canRetry && !target.signal.aborted) {
        resolve(sendRequest(scheme, again, connection));
      } else {
        reject(error);
      }
    });
    if (typeof body === 'string') {
      outgoing.end(body);
      return;
    }
    void pump(body, outgoing).then((wasEmpty) => {
      canRetry = isSafe && wasEmpty;
    });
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

/**
 * Streams a body to a request and ends it.
 * @returns whether the body has ended without a byte
 */
export async function pump(body: AsyncIterable<Uint8Array> | undefined, outgoing: ClientRequest): Promise<boolean> {
  let isEmpty = true;
  try {
    for await (const chunk of body ?? []) {
      isEmpty &&= chunk.length === 0;
      // Keep draining the body, because the client's connection may be reused.
      if (outgoing.destroyed) {
        continue;
      }
      // Otherwise Node sends a GET's body without framing, and the backend reads it as further requests from this
      // server.
      outgoing.useChunkedEncodingByDefault = true;
      if (!outgoing.write(chunk)) {
        await drained(outgoing);
      }
    }
    outgoing.end();
    return isEmpty;
  } catch (error) {
    outgoing.destroy(error as Error);
    return false;
  }
}
