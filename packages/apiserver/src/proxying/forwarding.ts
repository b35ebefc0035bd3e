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
  // Answered by this server already.
  'expect',
]);
const callerHeaders = new Set(['authorization', 'host', 'proxy-authorization']);
/** The last are what a server believes of an aggregator: only ours may say it. */
const callerPrefixes = [':', 'impersonate-', 'x-remote-'];

/** Whether a header speaks of one connection, not of the request or answer. */
export function isOfConnection(name: string): boolean {
  return hopHeaders.has(name.toLowerCase());
}

/** What a request says to whom it is passed on: nothing of the connection, and nothing of who the caller claims to be. */
export function forwardedHeaders(request: ApiRequest): Record<string, readonly string[]> {
  const headers: Record<string, readonly string[]> = {};
  for (const name of request.headerNames()) {
    if (
      !isOfConnection(name) &&
      !callerHeaders.has(name) &&
      !callerPrefixes.some((prefix) => name.startsWith(prefix))
    ) {
      setOwn(headers, name, request.headers(name));
    }
  }
  return headers;
}

/** An answer from elsewhere, as it comes. */
export function passed(response: IncomingMessage, defaults: Headers): ChunksResponse {
  const headers: Headers = { ...defaults };
  for (const [name, value] of Object.entries(response.headers)) {
    if (value !== undefined && !isOfConnection(name)) {
      headers[name] = value;
    }
  }
  return { kind: 'chunks', status: response.statusCode ?? 502, headers, chunks: response, compressible: false };
}
