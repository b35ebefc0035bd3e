// Translates Node's connection errors to Go's messages, which users know and search for.

import { inGoWording } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';

const systemErrors: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
  ETIMEDOUT: 'connection timed out',
  ECONNRESET: 'connection reset by peer',
};

interface ConnectionError extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
  readonly hostname?: string;
}

export function goErrorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { code = '', message, address, port, hostname } = error as ConnectionError;
  if (code === 'ENOTFOUND') return `dial tcp: lookup ${hostname ?? ''}: no such host`;
  const system = systemErrors[code];
  if (system === undefined) return inGoWording(message);
  return address === undefined
    ? `read: ${system}`
    : `dial tcp ${formatHostPort(address, port ?? 0)}: connect: ${system}`;
}
