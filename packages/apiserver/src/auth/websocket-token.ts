// Upstream: k8s.io/apiserver/pkg/authentication/request/websocket/protocol.go.
import { textOfHeader } from '@wherry/formats';
import type { ApiRequest } from '../request/exchange.ts';

/** A browser cannot set headers on a WebSocket, so it sends its token in a subprotocol with this prefix. */
export const BEARER_PROTOCOL = 'base64url.bearer.authorization.k8s.io.';

/** @returns undefined when the request has none */
export function webSocketToken(
  request: ApiRequest,
): { readonly token: string } | { readonly problem: string } | undefined {
  if (request.header('upgrade')?.toLowerCase() !== 'websocket') {
    return undefined;
  }
  const protocols = request
    .headers('sec-websocket-protocol')
    .flatMap((list) => list.split(',').map((name) => name.trim()));
  const [first = '', ...others] = protocols.filter((name) => name.startsWith(BEARER_PROTOCOL));
  const encoded = first.slice(BEARER_PROTOCOL.length);
  if (others.length > 0) {
    return { problem: 'multiple base64.bearer.authorization tokens specified' };
  }
  if (encoded === '') {
    return undefined;
  }
  const isBase64url = /^[\w-]*$/.test(encoded) && encoded.length % 4 !== 1;
  if (!isBase64url) {
    return { problem: 'invalid base64.bearer.authorization token encoding' };
  }
  // The response must name a subprotocol, and must not repeat the token.
  if (protocols.length === 1) {
    return { problem: 'missing additional subprotocol' };
  }
  const base64 = encoded.replaceAll('-', '+').replaceAll('_', '/');
  return { token: textOfHeader(atob(base64)) };
}
