// A server may close a kept connection just as it is used again. Go's transport then repeats the request, if that is safe.
// Upstream: Go's net/http, persistConn.shouldRetryRequest and Request.isReplayable.
import { hasCode } from '@wherry/formats';

/** Whether the peer has closed or reset the connection, by the error of node:http or undici. */
export function isClosedByPeer(error: unknown): boolean {
  return hasCode(error, 'ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET');
}

/** Whether a request without a body may be sent a second time. Header names are in lower case. */
export function isReplayable(method: string, headers: object = {}): boolean {
  const hasKey = 'idempotency-key' in headers || 'x-idempotency-key' in headers;
  return hasKey || ['GET', 'HEAD', 'OPTIONS', 'TRACE'].includes(method);
}
