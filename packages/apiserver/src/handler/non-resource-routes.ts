import { groupVersion } from '@wherry/api';
import type { Health, Loaded, Metrics, Profiles, VersionInfo, ZPages } from '@wherry/daemon';
import { formatHostPort, isInCidr } from '@wherry/formats';
import type { MergedDiscovery } from '../aggregation/merged-discovery.ts';
import type { ServiceAccountTokens } from '../auth/service-account-tokens.ts';
import { isPretty, mediaTypes, negotiate, plainJson, ranges } from '../codecs/negotiate.ts';
import { encodeObject } from '../codecs/protobuf/encode.ts';
import { bytesResponse, jsonBytesResponse, textResponse, valueResponse } from '../codecs/respond.ts';
import { buildDiscovery, type Discovery, type Document } from '../discovery/discovery.ts';
import { OpenApi } from '../discovery/open-api.ts';
import type { FlowControl } from '../flowcontrol/flow-control.ts';
import { addressAt, type IpRange } from '../registry/allocation/ip-range.ts';
import type { ApiRequest, ApiResponse, Headers } from '../request/exchange.ts';
import { isTrue } from '../request/request-info.ts';
import { notAllowed, pageNotFound } from '../request/router-errors.ts';
import { sourceIps } from '../request/source-ips.ts';
import type { KindTable } from '../resources/served-kind.ts';

/** The port of the Service `kubernetes`. */
const SERVICE_PORT = 443;

const OPERATIONS: readonly string[] = ['/healthz', '/livez', '/readyz', '/metrics'];

export interface RouteOptions {
  readonly kinds: KindTable;
  readonly loaded: Loaded;
  readonly health: Health;
  readonly metrics: Metrics;
  readonly beforeScrape: () => void;
  readonly tokens: ServiceAccountTokens;
  readonly version: VersionInfo;
  /** The `host:port` that discovery advertises. */
  readonly serverAddress: string;
  /** The first range of Services. A client in it is also told the address of the Service `kubernetes`. */
  readonly serviceRange: IpRange;
  /** The jwks_uri of OIDC discovery. */
  readonly jwksUri: string;
  /** Undefined with --enable-priority-and-fairness=false. */
  readonly flowControl: FlowControl | undefined;
  readonly mergedDiscovery: MergedDiscovery;
  readonly profiles?: Profiles | undefined;
  readonly zPages?: ZPages | undefined;
}

/** The non-resource paths: discovery, OpenAPI, version, health, metrics and OIDC discovery. */
export class Routes {
  readonly #options: RouteOptions;
  /** Undefined after the served kinds have changed, until the next request. */
  #local: Discovery | undefined;
  readonly #openApi: OpenApi;

  constructor(options: RouteOptions) {
    this.#options = options;
    this.#openApi = new OpenApi(options.kinds, () => options.mergedDiscovery.openApiPaths(), options.loaded);
    options.kinds.onChange(() => {
      this.#local = undefined;
    });
  }

  get #discovery(): Discovery {
    const { kinds, serverAddress, serviceRange, mergedDiscovery } = this.#options;
    this.#local ??= buildDiscovery(kinds.resources(), {
      serverAddress,
      serviceAddress: {
        clientCIDR: `${addressAt(serviceRange, 0)}/${serviceRange.cidr.split('/')[1]}`,
        serverAddress: formatHostPort(addressAt(serviceRange, 1), SERVICE_PORT),
      },
      storedAs: ({ group, version, resource }) => kinds.find(group, version, resource)?.storedKind?.apiVersion,
      isCustomGroup: (group) => kinds.isCustomGroup(group),
    });
    return mergedDiscovery.with(this.#local);
  }

  /**
   * Undefined for an unknown path.
   * @throws StatusError MethodNotAllowed for a document requested other than by GET
   */
  async answer(request: ApiRequest, query: URLSearchParams): Promise<ApiResponse | undefined> {
    const found = await this.#route(request, query);
    const isDocument = /^\/(?:apis?|version|openid|\.well-known)(?:\/|$)/.test(request.path);
    if (found !== undefined && isDocument && request.method !== 'GET') {
      throw notAllowed();
    }
    return found;
  }

  async #route(request: ApiRequest, query: URLSearchParams): Promise<ApiResponse | undefined> {
    const path = request.path.length > 1 && request.path.endsWith('/') ? request.path.slice(0, -1) : request.path;
    const [, first = '', second, third, ...rest] = path.split('/');
    switch (first) {
      case '':
        return this.#index();
      case 'index.html':
        return request.path === '/index.html' ? this.#index() : undefined;
      case 'version':
        return second === undefined
          ? valueResponse(200, this.#options.version, negotiate(undefined, true, ['object']))
          : undefined;
      case 'healthz':
      case 'livez':
      case 'readyz':
        return this.#health(path, query);
      case 'metrics':
        return third === undefined ? this.#metrics(second) : undefined;
      case 'flagz':
      case 'statusz':
        return this.#zPage(request);
      case 'debug':
        if (second === 'pprof') {
          return this.#profile(request.path, query);
        }
        return second === 'api_priority_and_fairness' && rest.length === 0
          ? this.#flowDump(third ?? '', query)
          : undefined;
      case 'api':
        return third === undefined ? this.#discover(request, query, '', second) : undefined;
      case 'apis':
        return rest.length === 0 && second !== '' ? this.#discover(request, query, second, third) : undefined;
      case 'openapi':
        return this.#openApi.answer(request, second, [third, ...rest].join('/'), query);
      case '.well-known':
        return second === 'openid-configuration' ? this.#openIdConfiguration() : undefined;
      case 'openid':
        return second === 'v1' && third === 'jwks' ? this.#publicKeys() : undefined;
      default:
        return undefined;
    }
  }

  /** @param group '' for `/api`, undefined for `/apis` */
  #discover(request: ApiRequest, query: URLSearchParams, group?: string, version?: string): ApiResponse | undefined {
    const encoding = !group && version === undefined ? aggregatedType(request) : undefined;
    if (encoding !== undefined) {
      const { aggregatedCore, aggregatedGroups } = this.#discovery;
      return this.#aggregated(request, group === '' ? aggregatedCore : aggregatedGroups, encoding);
    }
    const found = this.#document(request, group, version);
    if (found === undefined) {
      return undefined;
    }
    return jsonBytesResponse(
      200,
      found.bytes,
      negotiate(request.header('accept'), isPretty(request, query), ['object']),
    );
  }

  /** @throws StatusError NotFound for a version that a known group does not have */
  #document(request: ApiRequest, group: string | undefined, version: string | undefined): Document | undefined {
    const discovery = this.#discovery;
    if (group === undefined) {
      return discovery.groups;
    }
    const ofGroup = group === '' ? this.#core(request) : discovery.group.get(group);
    if (ofGroup === undefined || version === undefined) {
      return ofGroup;
    }
    const found = discovery.resources.get(groupVersion({ group, version }));
    if (found === undefined) {
      throw pageNotFound();
    }
    return found;
  }

  #core(request: ApiRequest): Document {
    const [client = ''] = sourceIps(request);
    const { core, coreForServiceRange } = this.#discovery;
    return isInCidr(client, this.#options.serviceRange.cidr) ? coreForServiceRange : core;
  }

  #aggregated(request: ApiRequest, found: Document, encoding: 'json' | 'protobuf'): ApiResponse {
    const headers: Headers = {
      'content-type': `${mediaTypes[encoding]};g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList`,
      etag: found.etag,
      vary: 'Accept',
      'cache-control': 'public',
    };
    if (request.header('if-none-match') === found.etag) {
      return bytesResponse(304, headers);
    }
    const body = encoding === 'json' ? found.bytes : encodeObject(JSON.parse(found.bytes.toString()) as object);
    return bytesResponse(200, headers, body);
  }

  async #health(path: string, query: URLSearchParams): Promise<ApiResponse | undefined> {
    const answer = await this.#options.health.answer(path, query.has('verbose'), query.getAll('exclude'));
    return answer === undefined ? undefined : textResponse(answer.status, answer.body);
  }

  #zPage(request: ApiRequest): ApiResponse | undefined {
    const page = this.#options.zPages?.answer(request.path, request.header('accept'), [...OPERATIONS, '/version']);
    return page && bytesResponse(page.status, { 'content-type': page.contentType }, Buffer.from(page.body));
  }

  async #profile(path: string, query: URLSearchParams): Promise<ApiResponse | undefined> {
    const answer = await this.#options.profiles?.(path, query);
    return answer && bytesResponse(answer.status, answer.headers, Buffer.from(answer.body));
  }

  #flowDump(name: string, query: URLSearchParams): ApiResponse | undefined {
    const withDetails = isTrue(query.get('includeRequestDetails'));
    const text = this.#options.flowControl?.dump(name, withDetails);
    return text === undefined ? undefined : textResponse(200, text);
  }

  async #metrics(part: string | undefined): Promise<ApiResponse | undefined> {
    if (part !== undefined && part !== 'slis') {
      return undefined;
    }
    const { health, metrics, beforeScrape } = this.#options;
    if (part === undefined) {
      beforeScrape();
    }
    const text = part === 'slis' ? health.slis() : await metrics.registry.metrics();
    return bytesResponse(200, { 'content-type': metrics.registry.contentType }, Buffer.from(text));
  }

  #openIdConfiguration(): ApiResponse | undefined {
    const { jwksUri, tokens } = this.#options;
    const { issuer } = tokens;
    if (!isOpenIdIssuer(issuer)) {
      return undefined;
    }
    const algorithms = tokens.publicKeys.map(({ alg = '' }) => alg);
    const configuration = {
      issuer,
      jwks_uri: jwksUri,
      response_types_supported: ['id_token'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: [...new Set(algorithms)].sort(),
    };
    return valueResponse(200, configuration, plainJson, { 'cache-control': 'public, max-age=3600' });
  }

  #publicKeys(): ApiResponse | undefined {
    if (!isOpenIdIssuer(this.#options.tokens.issuer)) {
      return undefined;
    }
    const keys = this.#options.tokens.publicKeys;
    return valueResponse(200, { keys }, plainJson, {
      'content-type': 'application/jwk-set+json',
      'cache-control': 'public, max-age=3600',
    });
  }

  #index(): ApiResponse {
    const { resources, group } = this.#discovery;
    const groups = [...group.keys()].map((name) => `/apis/${name}`);
    const versions = [...resources.keys()].map((name) => (name === 'v1' ? '/api/v1' : `/apis/${name}`));
    const documents = ['/api', '/apis', '/openapi/v2', '/openapi/v3', '/version'];
    const operations = [...OPERATIONS, ...(this.#options.zPages?.paths ?? [])];
    const openId = ['/.well-known/openid-configuration', '/openid/v1/jwks'];
    const paths = [...documents, ...operations, ...openId, ...groups, ...versions].sort();
    return valueResponse(200, { paths }, plainJson);
  }
}

/** OIDC discovery needs an https issuer without query or fragment. Other issuers still sign tokens. */
function isOpenIdIssuer(issuer: string): boolean {
  const url = URL.canParse(issuer) ? new URL(issuer) : undefined;
  return url?.protocol === 'https:' && url.search === '' && url.hash === '';
}

/** The encoding of aggregated discovery; undefined if the client prefers the unaggregated documents. */
function aggregatedType(request: ApiRequest): 'json' | 'protobuf' | undefined {
  const accept = request.header('accept');
  if (accept === undefined) {
    return undefined;
  }
  for (const { type, parameters } of ranges(accept)) {
    const encoding = type === mediaTypes.protobuf ? 'protobuf' : 'json';
    if (encoding === 'protobuf' || type === mediaTypes.json || type === '*/*') {
      const isAggregated = parameters['as'] === 'APIGroupDiscoveryList' && parameters['g'] === 'apidiscovery.k8s.io';
      if (isAggregated && parameters['v'] === 'v2') {
        return encoding;
      }
      if (parameters['as'] === undefined) {
        return undefined;
      }
    }
  }
  return undefined;
}
