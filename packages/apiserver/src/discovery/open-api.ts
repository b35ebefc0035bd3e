// The documents that describe all kinds to clients, for kubectl explain and for checks before anything is sent.
import { createHash } from 'node:crypto';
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
import type { Document } from './discovery.ts';
import { OpenApiV2 } from './open-api-v2.ts';

/** The answer's media type; clients ask for it by this name or with an `@`, which no Content-Type may have. */
const PROTOBUF_TYPE = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
const protobufAccepted = [PROTOBUF_TYPE, 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'] as const;

type Paths = ReturnType<typeof openApiV3Index>['paths'];

/** Documents are made when somebody first asks for them, and kept until what they tell of has changed. */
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
      return answerWith(request, documentOf(Buffer.from(JSON.stringify({ paths }))), {});
    }
    negotiate(request.header('accept'), false, ['object'], { encodings: ['json'] });
    const found = this.#v3(path);
    // The hash in the URL stands for this content, so it may be kept for ever.
    const headers = query.has('hash') ? { 'cache-control': 'public, immutable', vary: 'Accept' } : {};
    return found === undefined
      ? { kind: 'bytes', status: 404, headers: {}, body: Buffer.alloc(0) }
      : answerWith(request, found, headers);
  }

  #v2(request: ApiRequest): ApiResponse {
    const accept = request.header('accept') ?? '';
    const isProtobuf = protobufAccepted.some((name) => accept.includes(name));
    if (!isProtobuf) negotiate(accept === '' ? undefined : accept, false, ['object'], { encodings: ['json'] });
    const kinds = this.#kinds.custom();
    const found = isProtobuf
      ? kept(this.#custom, 'v2 protobuf', () => this.#version2.protobuf(kinds))
      : kept(this.#custom, 'v2', () => this.#version2.json(kinds));
    return answerWith(request, found, isProtobuf ? { 'content-type': PROTOBUF_TYPE } : {});
  }

  #v3(path: string): Document | undefined {
    const known = this.#builtIn.get(path) ?? this.#custom.get(path);
    if (known !== undefined) return known;
    const builtIn = openApiV3Document(path);
    if (builtIn !== undefined) return kept(this.#builtIn, path, () => Buffer.from(JSON.stringify(builtIn)));
    const kinds = this.#kinds.custom().filter((kind) => pathOf(kind) === path);
    if (kinds.length === 0) return undefined;
    return kept(this.#custom, path, () => Buffer.from(JSON.stringify(customOpenApiV3Document(kinds))));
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

function kept(documents: Map<string, Document>, name: string, make: () => Buffer): Document {
  let found = documents.get(name);
  if (found === undefined) {
    found = documentOf(make());
    documents.set(name, found);
  }
  return found;
}

function documentOf(bytes: Buffer): Document {
  return { bytes, etag: `"${createHash('sha512').update(bytes).digest('hex').toUpperCase()}"` };
}

function answerWith(request: ApiRequest, { bytes, etag }: Document, headers: Headers): ApiResponse {
  const known = request.header('if-none-match')?.split(/,\s*/) ?? [];
  const all = { 'content-type': 'application/json', etag, ...headers };
  return known.includes(etag)
    ? { kind: 'bytes', status: 304, headers: all, body: Buffer.alloc(0) }
    : { kind: 'bytes', status: 200, headers: all, body: bytes };
}
