import type { ApiRequest } from '@wherry/client';
import type {
  ApiRequest as ServerRequest,
  ApiResponse as ServerResponse,
} from '../../../packages/apiserver/src/request/exchange.ts';

/** The subject of a client certificate. */
export interface Identity {
  readonly name: string;
  readonly groups: readonly string[];
}

/** A client's request as the API server's core sees it. */
export function serverRequest(identity: Identity, request: ApiRequest): ServerRequest {
  const [path = '', query = ''] = request.path.split('?');
  const headers = new Map(Object.entries(request.headers ?? {}).map(([name, value]) => [name.toLowerCase(), value]));
  const body = Buffer.from(request.body ?? '');
  return {
    method: request.method,
    path,
    query,
    header: (name) => headers.get(name),
    headers: (name) => (headers.has(name) ? [headers.get(name) ?? ''] : []),
    headerNames: () => headers.keys(),
    readBody: () => Promise.resolve(body),
    bodyStream: async function* () {
      yield body;
    },
    peer: {
      address: '127.0.0.1',
      certificate: {
        kind: 'trusted',
        commonName: identity.name,
        organizations: identity.groups,
        fingerprint: identity.name,
        expiresAtMs: Number.MAX_SAFE_INTEGER,
      },
    },
  };
}

export async function bytesOf(response: ServerResponse): Promise<Uint8Array> {
  if (response.kind === 'bytes') return response.body;
  if (response.kind !== 'chunks') throw new Error(`A ${response.kind} has no end`);
  const chunks: Uint8Array[] = [];
  for await (const chunk of response.chunks) chunks.push(chunk);
  return Buffer.concat(chunks);
}
