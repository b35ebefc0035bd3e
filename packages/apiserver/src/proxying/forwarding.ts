import { headersByName, setOwn } from '@wherry/formats';
import type { ApiRequest, ChunksResponse, Headers } from '../request/exchange.ts';
import type { BackendResponse } from './outbound.ts';

/** Hop-by-hop headers (RFC 9110, section 7.6.1). */
const hopHeaders = new Set([
  'connection',
  'keep-alive',
  'transfer-encoding',
  'te',
  'trailer',
  'upgrade',
  'proxy-authenticate',
  'proxy-connection',
  'http2-settings',
  // This server has already answered it.
  'expect',
]);
const callerHeaders = new Set(['authorization', 'host', 'proxy-authorization']);
/** Extension API servers trust x-remote-*, so clients must not be able to send them. */
const callerPrefixes = [':', 'impersonate-', 'x-remote-'];

/** The headers to forward: all but hop-by-hop headers and those that carry credentials or an identity. */
export function forwardedHeaders(request: ApiRequest): Record<string, readonly string[]> {
  const headers: Record<string, readonly string[]> = {};
  for (const name of request.headerNames()) {
    if (
      !hopHeaders.has(name) &&
      !callerHeaders.has(name) &&
      !callerPrefixes.some((prefix) => name.startsWith(prefix))
    ) {
      setOwn(headers, name, request.headers(name));
    }
  }
  return headers;
}

/** The headers of a backend's response that are for the client. */
export function endToEndHeaders({ rawHeaders }: BackendResponse): Headers {
  const kept = [...headersByName(rawHeaders)].filter(([name]) => !hopHeaders.has(name));
  return Object.fromEntries(kept.map(([name, values]) => [name, values.length === 1 ? String(values[0]) : values]));
}

/** Streams a backend's response to the client. */
export function proxiedResponse(response: BackendResponse, defaults: Headers): ChunksResponse {
  const headers = { ...defaults, ...endToEndHeaders(response) };
  return { kind: 'chunks', status: response.statusCode ?? 502, headers, chunks: response, compressible: false };
}
