import type { HeaderChanges } from '../routing/target.ts';

/** Headers that speak of one connection, not of the request. */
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
  // Answered by this server already.
  'expect',
]);

/** What this server says about the client itself; a client's own words are not passed on. */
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
 * The request's headers as the backend gets them, names and values in turn.
 * @param raw names and values in turn, as they came
 */
export function requestHeaders(raw: readonly string[], client: ClientFacts): string[] {
  const dropped = connectionHeaders(raw);
  const headers: string[] = [];
  for (let index = 0; index + 1 < raw.length; index += 2) {
    const [name = '', value = ''] = [raw[index], raw[index + 1]];
    const lower = name.toLowerCase();
    if (!HOP_BY_HOP.has(lower) && !FORWARDED.has(lower) && !dropped.has(lower)) headers.push(name, value);
  }
  headers.push('x-forwarded-for', client.address, 'x-real-ip', client.address, 'x-forwarded-host', client.host);
  headers.push(
    'x-forwarded-port',
    `${client.port}`,
    'x-forwarded-proto',
    client.scheme,
    'x-request-id',
    client.requestId,
  );
  return headers;
}

/** Names and values in turn, as a route wants them. */
export function changedHeaders(headers: string[], changes: HeaderChanges | undefined): string[] {
  if (changes === undefined) return headers;
  const gone = new Set([...changes.remove, ...changes.set.map(([name]) => name)]);
  const kept: string[] = [];
  for (let index = 0; index + 1 < headers.length; index += 2) {
    const [name = '', value = ''] = [headers[index], headers[index + 1]];
    if (!gone.has(name.toLowerCase())) kept.push(name, value);
  }
  return [...kept, ...changes.set.flat(), ...changes.add.flat()];
}

/** The answer's headers as the client gets them. */
export function responseHeaders(
  headers: Readonly<Record<string, string | readonly string[] | undefined>>,
  changes?: HeaderChanges,
): Record<string, string | string[]> {
  const kept = new Map<string, string | string[]>();
  for (const [name, value] of Object.entries(headers)) {
    if (value === undefined || HOP_BY_HOP.has(name)) continue;
    kept.set(name, typeof value === 'string' ? value : [...value]);
  }
  for (const name of changes?.remove ?? []) kept.delete(name);
  for (const [name, value] of changes?.set ?? []) kept.set(name, value);
  for (const [name, value] of changes?.add ?? []) kept.set(name, [kept.get(name) ?? [], value].flat());
  return Object.fromEntries(kept);
}

/** The Connection header names further headers that end here. */
function connectionHeaders(raw: readonly string[]): ReadonlySet<string> {
  const names = new Set<string>();
  for (let index = 0; index + 1 < raw.length; index += 2) {
    if (raw[index]?.toLowerCase() !== 'connection') continue;
    for (const name of (raw[index + 1] ?? '').split(',')) names.add(name.trim().toLowerCase());
  }
  return names;
}
