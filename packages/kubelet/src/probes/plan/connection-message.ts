export const HTTP_RESPONSE_TO_HTTPS = 'http: server gave HTTP response to HTTPS client';

/** Why a request failed whose time was up before its response began. */
export const HEADERS_TIMEOUT = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

const goMessages = new Map([
  ['ECONNREFUSED', 'connect: connection refused'],
  ['EHOSTUNREACH', 'connect: no route to host'],
  ['ENETUNREACH', 'connect: network is unreachable'],
  ['ECONNRESET', 'read: connection reset by peer'],
  ['ETIMEDOUT', 'i/o timeout'],
  ['ERR_SSL_WRONG_VERSION_NUMBER', HTTP_RESPONSE_TO_HTTPS],
]);

/** A connection error in Go's wording. */
export function connectionMessage(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return goMessages.get('code' in error ? String(error.code) : '') ?? error.message;
}
