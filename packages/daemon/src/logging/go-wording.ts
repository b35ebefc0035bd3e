// Node.js's system errors in Go's words, since those are what runbooks quote and users search for.

import { formatHostPort, messageOf } from '@wherry/formats';

/** Why a request failed whose time was up before its response began. */
export const HEADERS_TIMEOUT = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

export const HTTP_RESPONSE_TO_HTTPS = 'http: server gave HTTP response to HTTPS client';

const connectFailures: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
  ETIMEDOUT: 'connection timed out',
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
};

/** The failures whose words do not begin with `connect:`, by their code. */
const otherFailures: Readonly<Record<string, string>> = {
  ECONNRESET: 'read: connection reset by peer',
  EPIPE: 'write: broken pipe',
  ERR_SSL_WRONG_VERSION_NUMBER: HTTP_RESPONSE_TO_HTTPS,
  UND_ERR_SOCKET: 'EOF',
  UND_ERR_CONNECT_TIMEOUT: 'dial tcp: i/o timeout',
  UND_ERR_HEADERS_TIMEOUT: HEADERS_TIMEOUT,
};

interface ConnectionError extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
  readonly hostname?: string;
}

/** Why a connection failed, for a caller that puts the address before it. */
export function connectionMessage(error: unknown): string {
  const { code = '' }: Partial<ConnectionError> = error instanceof Error ? error : {};
  if (code === 'ETIMEDOUT') {
    return 'i/o timeout';
  }
  const isOfNetwork = ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH'].includes(code);
  return isOfNetwork ? `connect: ${connectFailures[code]}` : (otherFailures[code] ?? messageOf(error));
}

/** Why a connection failed, with its address. */
export function goErrorText(error: unknown): string {
  const { code = '', address, port, hostname }: Partial<ConnectionError> = error instanceof Error ? error : {};
  if (code === 'ENOTFOUND' && hostname !== undefined) {
    return `dial tcp: lookup ${hostname}: no such host`;
  }
  if (code in connectFailures && address !== undefined && port !== undefined) {
    return `dial tcp ${formatHostPort(address, port)}: connect: ${connectFailures[code]}`;
  }
  return otherFailures[code] ?? inGoWording(messageOf(error));
}

/** Rewrites the system errors within a text. */
export function inGoWording(text: string): string {
  return text
    .replace(/\bconnect (E[A-Z]+) (\S*[^\s:,;)"])/g, (whole, code: string, address: string) => {
      const failure = connectFailures[code];
      if (failure === undefined) {
        return whole;
      }
      return `dial ${address.startsWith('/') ? 'unix' : 'tcp'} ${address}: connect: ${failure}`;
    })
    .replace(/\blisten EADDRINUSE: address already in use (\S*:\d+)/g, 'listen tcp $1: bind: address already in use')
    .replace(
      /\blisten EADDRNOTAVAIL: address not available (\S*:\d+)/g,
      'listen tcp $1: bind: cannot assign requested address',
    )
    .replace(/\bgetaddrinfo ENOTFOUND ([\w.-]+)/g, 'dial tcp: lookup $1: no such host')
    .replace(/\bgetaddrinfo EAI_AGAIN ([\w.-]+)/g, 'dial tcp: lookup $1: server misbehaving')
    .replace(
      /(write EPROTO )?\b\w+:error:0A00010B:SSL routines:\w*:wrong version number:\S*\n?/g,
      HTTP_RESPONSE_TO_HTTPS,
    )
    .replace(/\b(read|write) ECONNRESET/g, '$1: connection reset by peer')
    .replace(/\bEISDIR: illegal operation on a directory, read/g, 'read: is a directory')
    .replace(/\bEISDIR: illegal operation on a directory/g, 'EISDIR: is a directory')
    .replace(/\bE[A-Z]+: ([a-z /-]+), (open|l?stat|mkdir|scandir|chmod|chown|readlink) '([^']*)'/g, '$2 $3: $1');
}
