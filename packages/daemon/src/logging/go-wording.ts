/** Why a request failed whose time was up before its response began. */
export const HEADERS_TIMEOUT = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

const connectFailures: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
  ETIMEDOUT: 'connection timed out',
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
};

/** Rewrites the system errors of Node.js in a text as Go words them, since those are what runbooks quote. */
export function inGoWording(text: string): string {
  return text
    .replace(/\bconnect (E[A-Z]+) (\S*[^\s:,;)"])/g, (whole, code: string, address: string) => {
      const failure = connectFailures[code];
      if (failure === undefined) return whole;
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
      'http: server gave HTTP response to HTTPS client',
    )
    .replace(/\b(read|write) ECONNRESET/g, '$1: connection reset by peer')
    .replace(/\bEISDIR: illegal operation on a directory, read/g, 'read: is a directory')
    .replace(/\bEISDIR: illegal operation on a directory/g, 'EISDIR: is a directory')
    .replace(/\bE[A-Z]+: ([a-z /-]+), (open|stat|mkdir|scandir) '([^']*)'/g, '$2 $3: $1');
}
