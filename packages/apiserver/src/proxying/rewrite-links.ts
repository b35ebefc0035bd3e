import type { ChunksResponse } from '../request/exchange.ts';
import type { Outbound } from './outbound.ts';
import { type Proxied, proxiedUrl } from './proxied-url.ts';

/** A pod or node must not set the CORS policy of the API server's origin. */
const corsHeaders = /^access-control-allow-(?:credentials|headers|methods|origin)$/;

/** Rewrites the Location header or the page's links. Other content passes unchanged. */
export async function withProxiedLinks(
  response: ChunksResponse,
  proxied: Proxied,
  method: string,
  { rewritePage }: Pick<Outbound, 'rewritePage'>,
): Promise<ChunksResponse> {
  const headers = Object.fromEntries(Object.entries(response.headers).filter(([name]) => !corsHeaders.test(name)));
  const location = String(headers['location'] ?? '');
  if (location !== '') {
    return { ...response, headers: { ...headers, location: proxiedUrl(location, proxied) } };
  }
  const encoding = String(headers['content-encoding'] ?? '');
  const isPage = /^\s*text\/html\s*(?:;|$)/.test(String(headers['content-type'] ?? ''));
  // These responses have no body, so decompressing would fail.
  const hasNoBody = method === 'HEAD' || response.status === 304;
  if (!isPage || hasNoBody || !['', 'gzip', 'deflate'].includes(encoding)) {
    return { ...response, headers };
  }
  const { 'content-encoding': _encoding, 'content-length': _length, ...rest } = headers;
  return { ...response, headers: rest, chunks: await rewritePage(response.chunks, encoding, proxied) };
}
