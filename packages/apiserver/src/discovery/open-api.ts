// Serves the OpenAPI v2 and v3 documents, which kubectl uses for explain and client-side validation.

import {
  type CustomKind,
  customOpenApiV3Document,
  groupVersion,
  hashText,
  openApiV3Document,
  openApiV3Index,
} from '@wherry/api';
import type { Loaded } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import { negotiate } from '../codecs/negotiate.ts';
import { bytesResponse } from '../codecs/respond.ts';
import type { ApiRequest, ApiResponse, Headers } from '../request/exchange.ts';
import type { KindTable } from '../resources/served-kind.ts';
import { type Document, document, documentOf } from './discovery.ts';
import { OpenApiV2 } from './open-api-v2.ts';

/** The response's media type. Clients may also request it with an `@`, which is not valid in a Content-Type. */
const PROTOBUF_TYPE = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
const protobufAccepted = [PROTOBUF_TYPE, 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'] as const;

type Paths = ReturnType<typeof openApiV3Index>['paths'];

/** Builds each document on first request and caches it until its kinds change. */
export class OpenApi {
  readonly #kinds: KindTable;
  readonly #remotePaths: () => Paths;
  readonly #loaded: Loaded;
  readonly #builtIn = new Map<string, Document>();
  readonly #version2 = new OpenApiV2();
  #custom = new Map<string, Document>();
  #customPaths: Paths | undefined;
  #builtInPaths: Paths | undefined;

  constructor(kinds: KindTable, remotePaths: () => Paths, loaded: Loaded) {
    this.#loaded = loaded;
    this.#kinds = kinds;
    this.#remotePaths = remotePaths;
    kinds.onChange(() => {
      this.#custom = new Map();
      this.#customPaths = undefined;
    });
  }

  /** @param path what follows `/openapi/<version>/` */
  async answer(
    request: ApiRequest,
    version: string | undefined,
    path: string,
    query: URLSearchParams,
  ): Promise<ApiResponse | undefined> {
    if (version === 'v2' && path === '') {
      return this.#v2(request);
    }
    if (version !== 'v3') {
      return undefined;
    }
    if (path === '') {
      this.#builtInPaths ??= Object.fromEntries(
        Object.entries(openApiV3Index().paths).filter(([each]) => this.#servesBuiltIn(each)),
      );
      this.#customPaths ??= this.#indexOfCustom();
      const paths = { ...this.#builtInPaths, ...this.#customPaths, ...this.#remotePaths() };
      return documentResponse(request, document({ paths }), {});
    }
    negotiate(request.header('accept'), false, ['object'], { encodings: ['json'] });
    const found = await this.#v3(path);
    // A URL with a hash identifies the content, so clients may cache it indefinitely.
    const headers = { vary: 'Accept', ...(query.has('hash') && { 'cache-control': 'public, immutable' }) };
    return found === undefined ? bytesResponse(404, {}) : documentResponse(request, found, headers);
  }

  #v2(request: ApiRequest): ApiResponse {
    const accept = request.header('accept') ?? '';
    const isProtobuf = protobufAccepted.some((name) => accept.includes(name));
    if (!isProtobuf) {
      negotiate(accept === '' ? undefined : accept, false, ['object'], { encodings: ['json'] });
    }
    const kinds = this.#kinds.custom();
    const found = isProtobuf
      ? getOrInsert(this.#custom, 'v2 protobuf', () => documentOf(this.#version2.protobuf(kinds)))
      : getOrInsert(this.#custom, 'v2', () => documentOf(this.#version2.json(kinds)));
    return documentResponse(request, found, { vary: 'Accept', ...(isProtobuf && { 'content-type': PROTOBUF_TYPE }) });
  }

  async #v3(path: string): Promise<Document | undefined> {
    const known = this.#builtIn.get(path) ?? this.#custom.get(path);
    if (known !== undefined) {
      return known;
    }
    const builtIn = this.#servesBuiltIn(path) ? openApiV3Document(path) : undefined;
    if (builtIn !== undefined) {
      const { withDescriptions } = await this.#loaded(import('./field-descriptions.ts'));
      return getOrInsert(this.#builtIn, path, () => document(withDescriptions(builtIn)));
    }
    const kinds = this.#kinds.custom().filter((kind) => pathOf(kind) === path);
    if (kinds.length === 0) {
      return undefined;
    }
    return getOrInsert(this.#custom, path, () => document(customOpenApiV3Document(kinds)));
  }

  #servesBuiltIn(path: string): boolean {
    return [...this.#kinds.all()].some((kind) => kind.custom === undefined && pathOf(kind) === path);
  }

  #indexOfCustom(): Paths {
    const entries = [...Map.groupBy(this.#kinds.custom(), pathOf)].map(([path, kinds]) => {
      const hash = hashText(JSON.stringify(kinds));
      return [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }] as const;
    });
    return Object.fromEntries(entries);
  }
}

function pathOf({ resource }: Pick<CustomKind, 'resource'>): string {
  return `${resource.group === '' ? 'api' : 'apis'}/${groupVersion(resource)}`;
}

function documentResponse(request: ApiRequest, { bytes, etag }: Document, headers: Headers): ApiResponse {
  const known = request.header('if-none-match')?.split(/,\s*/) ?? [];
  const all = { 'content-type': 'application/json', etag, ...headers };
  return known.includes(etag) ? bytesResponse(304, all) : bytesResponse(200, all, bytes);
}
