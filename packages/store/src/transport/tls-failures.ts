// Failed handshakes in the words of Go's crypto/tls, which runbooks quote.
import { hasCode, messageOf } from '@wherry/formats';

export const NO_CERTIFICATE = "tls: client didn't provide a certificate";

/** Rewrites an error of OpenSSL or Node.js. */
export function handshakeProblem(error: unknown): string {
  const message = messageOf(error);
  if (message === 'socket hang up') return 'EOF';
  if (hasCode(error, 'ERR_SSL_WRONG_VERSION_NUMBER') || hasCode(error, 'ERR_SSL_HTTP_REQUEST')) {
    return 'tls: first record does not look like a TLS handshake';
  }
  const alert = /(?:tls|sslv3|tlsv1|tlsv13) alert ([a-z ]+):/.exec(message)?.[1];
  if (alert === undefined) return message.replace(/^.*:SSL routines:\w*:([^:]+):.*$/s, 'tls: $1');
  return `remote error: tls: ${alertNames.get(alert) ?? alert}`;
}

/** Go's names of the alerts that OpenSSL names differently. */
const alertNames = new Map([
  ['unknown ca', 'unknown certificate authority'],
  ['certificate expired', 'expired certificate'],
]);

/** What the client of a Go server is told when its certificate has this problem. */
export function alertFor(problem: string): string {
  if (problem === NO_CERTIFICATE) return 'remote error: tls: certificate required';
  if (problem.includes('unknown authority')) return 'remote error: tls: unknown certificate authority';
  return `remote error: tls: ${problem.includes('has expired') ? 'expired' : 'bad'} certificate`;
}
