// Failed handshakes in the words of Go's crypto/tls, which runbooks quote.
import { hasCode, messageOf } from '@wherry/formats';

/** Rewrites an error of OpenSSL or Node.js. */
export function handshakeProblem(error: unknown): string {
  const message = messageOf(error);
  if (message === 'socket hang up') {
    return 'EOF';
  }
  if (hasCode(error, 'ERR_SSL_WRONG_VERSION_NUMBER') || hasCode(error, 'ERR_SSL_HTTP_REQUEST')) {
    return 'tls: first record does not look like a TLS handshake';
  }
  const alert = /(?:tls|sslv3|tlsv1|tlsv13) alert ([a-z ]+):/.exec(message)?.[1];
  if (alert === undefined) {
    return message.replace(/^.*:SSL routines:\w*:([^:]+):.*$/s, 'tls: $1');
  }
  return `remote error: tls: ${alertNames.get(alert) ?? alert}`;
}

/** Go's names of the alerts that OpenSSL names differently. */
const alertNames = new Map([
  ['unknown ca', 'unknown certificate authority'],
  ['certificate expired', 'expired certificate'],
]);
