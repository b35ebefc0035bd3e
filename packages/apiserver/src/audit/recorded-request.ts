import { parseJson } from '@wherry/formats';
import { bodyType } from '../codecs/body.ts';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import type { ApiRequest } from '../request/exchange.ts';

export interface RecordedRequest extends ApiRequest {
  /** The decoded body; patches and undecodable bodies are returned as text. */
  object(): unknown;
}

/** Wraps a request and keeps its body for the audit event. */
export function recorded(request: ApiRequest): RecordedRequest {
  const { method, path, query, peer } = request;
  let body: Buffer | undefined;
  return {
    method,
    path,
    query,
    peer,
    header: (name) => request.header(name),
    headers: (name) => request.headers(name),
    headerNames: () => request.headerNames(),
    async readBody(bytesMax) {
      body = await request.readBody(bytesMax);
      return body;
    },
    // Proxied bodies are not recorded, since they may be unbounded.
    bodyStream: () => request.bodyStream(),
    object: () =>
      body === undefined || body.length === 0 ? undefined : decodedBody(body, request.header('content-type')),
  };
}

export function decodedBody(body: Buffer, contentType: string | undefined): unknown {
  try {
    return bodyType(contentType) === 'protobuf' ? decodeProtobuf(body) : parseJson(body.toString('utf8'));
  } catch {
    return body.toString('utf8');
  }
}
