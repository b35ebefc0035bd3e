import type { IncomingMessage } from 'node:http';
import { setOwn } from '@wherry/formats';
import type { ApiRequest, ChunksResponse, Headers } from '../request/exchange.ts';

const hopHeaders = new Set([
  'connection',
  'keep-alive',
  'transfer-encoding',
  'te',
  'trailer',
  'upgrade',
  'proxy-authenticate',
  // This server has already answered it.
  'expect',
]);
const callerHeaders = new Set(['authorization', 'host', 'proxy-authorization']);
/** Extension API servers trust x-remote-*, so clients must not be able to send them. */
const callerPrefixes = [':', 'impersonate-', 'x-remote-'];

/** Whether a header is hop-by-hop (RFC 9110, section 7.6.1). */
export function isHopByHop(name: string): boolean {
  return hopHeaders.has(name.toLowerCase());
}

/** The headers to forward: all but hop-by-hop headers and those that carry credentials or an identity. */
export function forwardedHeaders(request: ApiRequest): Record<string, readonly string[]> {
  const headers: Record<string, readonly string[]> = {};
  for (const name of request.headerNames()) {
    if (!isHopByHop(name) && !callerHeaders.has(name) && !callerPrefixes.some((prefix) => name.startsWith(prefix))) {
      setOwn(headers, name, request.headers(name));
    }
  }
  return headers;
}

/** Streams a backend's response to the client. */
export function proxiedResponse(response: IncomingMessage, defaults: Headers): ChunksResponse {
  const headers: Headers = { ...defaults };
  for (const [name, value] of Object.entries(response.headers)) {
    if (value !== undefined && !isHopByHop(name)) {
      headers[name] = value;
    }
  }
  return { kind: 'chunks', status: response.statusCode ?? 502, headers, chunks: response, compressible: false };
}
