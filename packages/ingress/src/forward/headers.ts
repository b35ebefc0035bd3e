import { withLengthLast } from '@wherry/formats';
import type { HeaderChanges } from '../routing/target.ts';

/** The first line and the headers of a request or a response. Node's default is 16 KiB, which cookies can exceed. */
export const HEAD_BYTES_MAX = 128 * 1024;

/** Hop-by-hop headers (RFC 9110, section 7.6.1), which are not forwarded. */
const HOP_BY_HOP = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'proxy-authenticate',
  'proxy-authorization',
  'te',
  'trailer',
  'transfer-encoding',
  'upgrade',
  // This server has already sent 100 Continue.
  'expect',
]);

/** Headers that describe the client. A client could forge them, so its own are dropped. */
const FORWARDED = new Set([
  'forwarded',
  'x-forwarded-for',
  'x-forwarded-host',
  'x-forwarded-port',
  'x-forwarded-proto',
  'x-forwarded-scheme',
  'x-real-ip',
  'x-request-id',
]);

export interface ClientFacts {
  readonly address: string;
  readonly host: string;
  readonly port: number;
  readonly scheme: 'http' | 'https';
  readonly requestId: string;
}

/**
 * The request headers for the backend, as alternating names and values.
 * @param raw the client's headers, in the same form
 */
export function requestHeaders(raw: readonly string[], client: ClientFacts): string[] {
  const dropped = connectionHeaders(raw);
  const headers: string[] = [];
  for (let index = 0; index + 1 < raw.length; index += 2) {
    const name = raw[index] ?? '';
    const value = raw[index + 1] ?? '';
    const lower = name.toLowerCase();
    if (!HOP_BY_HOP.has(lower) && !FORWARDED.has(lower) && !dropped.has(lower)) {
      headers.push(name, value);
    }
  }
  headers.push('x-forwarded-for', client.address, 'x-real-ip', client.address, 'x-forwarded-host', client.host);
  headers.push('x-forwarded-port', `${client.port}`, 'x-forwarded-proto', client.scheme);
  headers.push('x-request-id', client.requestId);
  return headers;
}

/** Applies a route's RequestHeaderModifier to alternating names and values. */
export function changedHeaders(headers: string[], changes: HeaderChanges | undefined): string[] {
  if (changes === undefined) {
    return headers;
  }
  const gone = new Set([...changes.remove, ...changes.set.map(([name]) => name)]);
  const kept: string[] = [];
  for (let index = 0; index + 1 < headers.length; index += 2) {
    const name = headers[index] ?? '';
    const value = headers[index + 1] ?? '';
    if (!gone.has(name.toLowerCase())) {
      kept.push(name, value);
    }
  }
  return [...kept, ...changes.set.flat(), ...changes.add.flat()];
}

/** The response headers for the client. */
export function responseHeaders(
  headers: Readonly<Record<string, string | readonly string[] | undefined>>,
  changes?: HeaderChanges,
): Record<string, string | string[]> {
  const kept = new Map<string, string | string[]>();
  const dropped = connectionHeaders(['connection', String(headers['connection'] ?? '')]);
  for (const [name, value] of Object.entries(headers)) {
    if (value === undefined || HOP_BY_HOP.has(name) || dropped.has(name)) {
      continue;
    }
    kept.set(name, typeof value === 'string' ? value : [...value]);
  }
  for (const name of changes?.remove ?? []) {
    kept.delete(name);
  }
  for (const [name, value] of changes?.set ?? []) {
    kept.set(name, value);
  }
  for (const [name, value] of changes?.add ?? []) {
    kept.set(name, [kept.get(name) ?? [], value].flat());
  }
  return withLengthLast(Object.fromEntries(kept));
}

/** The headers that the Connection header declares as hop-by-hop. */
function connectionHeaders(raw: readonly string[]): ReadonlySet<string> {
  const names = new Set<string>();
  for (let index = 0; index + 1 < raw.length; index += 2) {
    if (raw[index]?.toLowerCase() !== 'connection') {
      continue;
    }
    for (const name of (raw[index + 1] ?? '').split(',')) {
      names.add(name.trim().toLowerCase());
    }
  }
  return names;
}
