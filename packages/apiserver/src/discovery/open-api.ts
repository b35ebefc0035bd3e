// Serves the OpenAPI v2 and v3 documents, which kubectl uses for explain and client-side validation.

import {
  type CustomKind,
  customOpenApiV3Document,
  groupVersion,
  hashText,
  openApiV3Document,
  openApiV3Index,
} from '@wherry/api';
import { negotiate } from '../codecs/negotiate.ts';
import type { ApiRequest, ApiResponse, Headers } from '../request/exchange.ts';
import type { KindTable } from '../resources/served-kind.ts';
import { type Document, documentOf } from './discovery.ts';
import { OpenApiV2 } from './open-api-v2.ts';

/** The response's media type. Clients may also request it with an `@`, which is not valid in a Content-Type. */
const PROTOBUF_TYPE = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
const protobufAccepted = [PROTOBUF_TYPE, 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'] as const;

type Paths = ReturnType<typeof openApiV3Index>['paths'];

/** Builds each document on first request and caches it until its kinds change. */
export class OpenApi {
  readonly #kinds: KindTable;
  readonly #remotePaths: () => Paths;
  readonly #builtIn = new Map<string, Document>();
  readonly #version2 = new OpenApiV2();
  #custom = new Map<string, Document>();
  #customPaths: Paths | undefined;
  #builtInPaths: Paths | undefined;

  constructor(kinds: KindTable, remotePaths: () => Paths) {
    this.#kinds = kinds;
    this.#remotePaths = remotePaths;
    kinds.onChange(() => {
      this.#custom = new Map();
      this.#customPaths = undefined;
    });
  }

  /** @param path what follows `/openapi/<version>/` */
  answer(
    request: ApiRequest,
    version: string | undefined,
    path: string,
    query: URLSearchParams,
  ): ApiResponse | undefined {
    if (version === 'v2' && path === '') {
      return this.#v2(request);
    }
    if (version !== 'v3') {
      return undefined;
    }
    if (path === '') {
      this.#builtInPaths ??= openApiV3Index().paths;
      this.#customPaths ??= this.#indexOfCustom();
      const paths = { ...this.#builtInPaths, ...this.#customPaths, ...this.#remotePaths() };
      return documentResponse(request, documentOf(Buffer.from(JSON.stringify({ paths }))), {});
    }
    negotiate(request.header('accept'), false, ['object'], { encodings: ['json'] });
    const found = this.#v3(path);
    // A URL with a hash identifies the content, so clients may cache it indefinitely.
    const headers = query.has('hash') ? { 'cache-control': 'public, immutable', vary: 'Accept' } : {};
    return found === undefined
      ? { kind: 'bytes', status: 404, headers: {}, body: Buffer.alloc(0) }
      : documentResponse(request, found, headers);
  }

  #v2(request: ApiRequest): ApiResponse {
    const accept = request.header('accept') ?? '';
    const isProtobuf = protobufAccepted.some((name) => accept.includes(name));
    if (!isProtobuf) negotiate(accept === '' ? undefined : accept, false, ['object'], { encodings: ['json'] });
    const kinds = this.#kinds.custom();
    const found = isProtobuf
      ? cached(this.#custom, 'v2 protobuf', () => this.#version2.protobuf(kinds))
      : cached(this.#custom, 'v2', () => this.#version2.json(kinds));
    return documentResponse(request, found, isProtobuf ? { 'content-type': PROTOBUF_TYPE } : {});
  }

  #v3(path: string): Document | undefined {
    const known = this.#builtIn.get(path) ?? this.#custom.get(path);
    if (known !== undefined) return known;
    const builtIn = openApiV3Document(path);
    if (builtIn !== undefined) return cached(this.#builtIn, path, () => Buffer.from(JSON.stringify(builtIn)));
    const kinds = this.#kinds.custom().filter((kind) => pathOf(kind) === path);
    if (kinds.length === 0) return undefined;
    return cached(this.#custom, path, () => Buffer.from(JSON.stringify(customOpenApiV3Document(kinds))));
  }

  #indexOfCustom(): Paths {
    const entries = [...Map.groupBy(this.#kinds.custom(), pathOf)].map(([path, kinds]) => {
      const hash = hashText(JSON.stringify(kinds));
      return [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }] as const;
    });
    return Object.fromEntries(entries);
  }
}

function pathOf({ resource }: CustomKind): string {
  return `apis/${groupVersion(resource)}`;
}

function cached(documents: Map<string, Document>, name: string, build: () => Buffer): Document {
  let found = documents.get(name);
  if (found === undefined) {
    found = documentOf(build());
    documents.set(name, found);
  }
  return found;
}

function documentResponse(request: ApiRequest, { bytes, etag }: Document, headers: Headers): ApiResponse {
  const known = request.header('if-none-match')?.split(/,\s*/) ?? [];
  const all = { 'content-type': 'application/json', etag, ...headers };
  return known.includes(etag)
    ? { kind: 'bytes', status: 304, headers: all, body: Buffer.alloc(0) }
    : { kind: 'bytes', status: 200, headers: all, body: bytes };
}
