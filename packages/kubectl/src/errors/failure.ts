import { describeError, hasCode } from '@wherry/formats';

export { describeError, hasCode };

/**
 * An expected error, with a one-sentence message that the user can act on. Other errors are bugs and are printed with
 * their stack.
 */
export class Failure extends Error {
  override readonly name = 'Failure';
}

/** Ends the command with this exit code, without printing anything more. */
export class Exit extends Error {
  readonly code: number;

  constructor(code: number) {
    super(`exit code ${code}`);
    this.code = code;
  }
}

/** Error codes that mean the peer is down or cannot be reached. */
const unreachable = [
  'ECONNREFUSED',
  'ECONNRESET',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'ETIMEDOUT',
  'EPIPE',
  'UND_ERR_BODY_TIMEOUT',
  'UND_ERR_CONNECT_TIMEOUT',
  'UND_ERR_HEADERS_TIMEOUT',
  'UND_ERR_SOCKET',
];

export const isUnreachable = (error: unknown): boolean => hasCode(error, ...unreachable);

/** The Unix socket path of a failed connection. Only Docker engines are reached through Unix sockets. */
export function unixSocketOf(error: unknown): string | undefined {
  if (!(error instanceof Error && 'address' in error && 'syscall' in error)) {
    return undefined;
  }
  const { address, syscall } = error;
  return syscall === 'connect' && typeof address === 'string' && address.startsWith('/') ? address : undefined;
}
