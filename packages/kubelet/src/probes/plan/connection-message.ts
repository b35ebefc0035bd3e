export const HTTP_RESPONSE_TO_HTTPS = 'http: server gave HTTP response to HTTPS client';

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
