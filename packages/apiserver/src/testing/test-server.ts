import { generateKeyPairSync } from 'node:crypto';
import { type ListMeta, type ObjectMeta, requestEntityTooLarge } from '@wherry/api';
import type { FrontProxy } from '@wherry/client';
import type { ClientCertificate, FaultRegistry, Logger, Mitigation } from '@wherry/daemon';
import { createMetrics, Health, Scope, seededRandom, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import type { Gates } from '@wherry/formats';
import { createMemoryStore } from '@wherry/store/client';
import { defaultConfiguration } from '../admission/configuration/admission-file.ts';
import type { AdmissionOptions } from '../admission/plugins/enabled-plugins.ts';
import type { ProxyCredentials } from '../aggregation/extension-client.ts';
import type { Auditor } from '../audit/auditor.ts';
import { pemTokenKeys } from '../auth/pem-token-keys.ts';
import type { TokenOptions } from '../auth/service-account-tokens.ts';
import { readTokenFile } from '../auth/token-file.ts';
import { type Apiserver, assemble, loadFromStore } from '../boot/assemble.ts';
import { type BootstrapOptions, bootstrapHooks } from '../boot/bootstrap.ts';
import type { Login } from '../boot/login-flags.ts';
import { failurePartsOf } from '../boot/mitigations.ts';
import { nodePlatform } from '../boot/node-platform.ts';
import type { StorageMediaType } from '../cache/stored-object.ts';
import type { KubeletOptions } from '../proxying/kubelets.ts';
import type { ApiRequest, ApiResponse, StreamOutput } from '../request/exchange.ts';
import { readRuntimeConfig } from '../resources/runtime-config.ts';
import { ClientStorage } from '../storage/client-storage.ts';

const issuer = 'https://kubernetes.default.svc.cluster.local';
/** The key with which test servers sign service account tokens. */
export const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });

/** An API server in this process on the memory store, called through `handle`. */
export interface TestServer extends AsyncDisposable {
  readonly server: Apiserver;
  readonly storage: ClientStorage;
  request(method: string, target: string, options?: RequestOptions): Promise<TestResponse>;
  /** Starts a watch; events are read one by one. */
  watch(target: string, options?: RequestOptions): Promise<TestWatch>;
  /** Moves the server's monotonic clock forward, so that what it has cached expires. Timers are not affected. */
  skip(ms: number): void;
  /** Returns the handler's raw response. */
  handle(method: string, target: string, options?: RequestOptions): Promise<ApiResponse>;
}

export interface RequestOptions {
  readonly body?: unknown;
  /** Sent as it is instead of `body`. */
  readonly rawBody?: string | Buffer;
  readonly contentType?: string;
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  /** Common name and organizations of the client certificate; undefined: none. */
  readonly user?: { readonly name: string; readonly groups: readonly string[]; readonly expiresAtMs?: number } | null;
}

/** An API object, loosely typed for assertions. */
export interface Peek {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta & ListMeta;
  readonly message?: string;
  readonly reason?: string;
  readonly code?: number;
  readonly items?: readonly Peek[];
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly status?: unknown;
  readonly data?: Readonly<Record<string, string>>;
}

export interface TestResponse {
  readonly status: number;
  readonly headers: ApiResponse['headers'];
  readonly bytes: Buffer;
  readonly text: string;
  /** The parsed body; compare it with toMatchObject. */
  readonly json: Peek;
}

export interface TestWatch {
  next(): Promise<{ readonly type: string; readonly object: Peek } | undefined>;
  readonly pending: number;
  close(): void;
}

const admin: NonNullable<RequestOptions['user']> = { name: 'kubernetes-admin', groups: ['system:masters'] };

export interface TestServerOptions {
  /** Contents of a --token-auth-file. */
  readonly tokenFile?: string;
  readonly kubelets?: KubeletOptions;
  readonly proxyCredentials?: ProxyCredentials;
  readonly frontProxy?: FrontProxy;
  readonly admission?: Partial<AdmissionOptions>;
  readonly tokens?: Partial<TokenOptions>;
  readonly auditor?: Auditor;
  readonly logger?: Logger;
  readonly login?: Login;
  readonly faults?: FaultRegistry;
  /** None by default. */
  readonly mitigations?: ReadonlySet<Mitigation>;
  readonly gates?: Gates | undefined;
  /** As --runtime-config. */
  readonly runtimeConfig?: readonly string[];
  /**
   * As --service-cluster-ip-range.
   * @default '10.96.0.0/12'
   */
  readonly serviceRange?: string;
  /** Shared with another server, which has bootstrapped it and closes it. */
  readonly storage?: ClientStorage;
  readonly mediaType?: StorageMediaType;
}

/** The options with which a server has every version and kind that Wherry implements. */
export const allApis: TestServerOptions = {
  runtimeConfig: [
    'api/all=true',
    'admissionregistration.k8s.io/v1/mutatingadmissionpolicies=true',
    'admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings=true',
  ],
  gates: new Map([
    ['ClusterTrustBundle', true],
    ['MutatingAdmissionPolicy', true],
  ]),
};

export async function startTestServer(options: TestServerOptions = {}): Promise<TestServer> {
  const { serviceRange = '10.96.0.0/12' } = options;
  const scope = new Scope('test', silentLogger);
  const storage = options.storage ?? new ClientStorage(createMemoryStore({ clock: stallFreeClock }), stallFreeClock);
  let skippedMs = 0;
  const clock = { ...stallFreeClock, monotonicMs: () => stallFreeClock.monotonicMs() + skippedMs };
  const server = assemble({
    storage,
    mediaType: options.mediaType,
    clock,
    random: seededRandom(1),
    logger: options.logger ?? silentLogger,
    metrics: createMetrics(),
    health: new Health(),
    faults: options.faults,
    parts: failurePartsOf({ clock, mitigations: options.mitigations }),
    gates: options.gates,
    isServed: readRuntimeConfig(options.runtimeConfig ?? []).isServed,
    tokens: {
      keys: pemTokenKeys({ path: 'sa.key', text: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() }, [
        { path: 'sa.pub', text: publicKey.export({ type: 'spki', format: 'pem' }).toString() },
      ]),
      issuers: [issuer, 'https://former.example.com'],
      audiences: [issuer],
      extendExpiration: true,
      expirationSecondsMax: 0,
      ...options.tokens,
    },
    jwksUri: undefined,
    bootstrapTokenAuth: true,
    tokenFile: readTokenFile(options.tokenFile ?? '', () => undefined),
    kubelets: options.kubelets,
    ...(options.auditor === undefined ? {} : { auditor: options.auditor }),
    podsByKubelet: options.kubelets !== undefined,
    proxyCredentials: options.proxyCredentials,
    frontProxy: options.frontProxy,
    healthUrls: {},
    serviceRange,
    nodePortRange: '30000-32767',
    authorizationModes: ['Node', 'RBAC'],
    ...options.login,
    tolerations: { notReady: 300, unreachable: 300 },
    admission: { enable: [], disable: [], configuration: defaultConfiguration, ...options.admission },
    eventTtlSeconds: 3600,
    priorityAndFairness: true,
    inflight: { readOnly: 400, mutating: 200 },
    serverAddress: '127.0.0.1:6443',
    platform: {
      ...nodePlatform({}),
      name: 'linux/amd64',
      nodeVersion: 'v24',
      defer: (fn) => {
        stallFreeClock.setTimer(0, fn);
      },
    },
  });
  await loadFromStore(server, scope);
  const setUp = {
    serviceRange,
    securePort: 6443,
    clientAuthority: 'PEM',
    frontProxy: undefined,
  };
  await bootstrap(server, setUp);
  return {
    server,
    storage,
    skip: (ms) => {
      skippedMs += ms;
    },
    request: async (method, target, about = {}) => {
      const response = await server.handle(makeRequest(method, target, about), scope.signal);
      return collect(response);
    },
    handle: (method, target, about = {}) => server.handle(makeRequest(method, target, about), scope.signal),
    watch: async (target, about = {}) => {
      const response = await server.handle(makeRequest('GET', target, about), scope.signal);
      if (response.kind !== 'stream') {
        throw new Error(`No watch but ${response.status}: ${(await collect(response)).text}`);
      }
      return follow(response.run.bind(response));
    },
    [Symbol.asyncDispose]: async () => {
      await scope.close();
      if (options.storage === undefined) {
        await storage.close();
      }
    },
  };
}

/** Runs each bootstrap hook once. */
export async function bootstrap(server: Apiserver, options: BootstrapOptions): Promise<void> {
  const { first, others } = bootstrapHooks(server, options);
  await first.run();
  await Promise.all(others.map((hook) => hook.run()));
}

function makeRequest(method: string, target: string, options: RequestOptions): ApiRequest {
  const [path = '', query = ''] = target.split('?');
  const body = bodyOf(options);
  const headers = new Map<string, readonly string[]>();
  if (body.length > 0) {
    headers.set('content-type', [options.contentType ?? 'application/json']);
  }
  for (const [name, value] of Object.entries(options.headers ?? {})) {
    headers.set(name, typeof value === 'string' ? [value] : value);
  }
  const user = options.user === undefined ? admin : options.user;
  const certificate: ClientCertificate =
    user === null
      ? { kind: 'none' }
      : {
          kind: 'trusted',
          commonName: user.name,
          organizations: user.groups,
          fingerprint: 'f0',
          expiresAtMs: user.expiresAtMs ?? stallFreeClock.now() + 86_400_000,
        };
  return {
    method,
    path,
    query,
    header: (name) => headers.get(name)?.join(', '),
    headers: (name) => headers.get(name) ?? [],
    headerNames: () => headers.keys(),
    readBody: async (bytesMax) => {
      if (body.length > bytesMax) {
        throw requestEntityTooLarge(`limit is ${bytesMax}`);
      }
      return body;
    },
    bodyStream: async function* () {
      yield body;
    },
    peer: { address: '127.0.0.1', certificate },
  };
}

function bodyOf({ body, rawBody }: RequestOptions): Buffer {
  if (rawBody !== undefined) {
    return Buffer.from(rawBody);
  }
  return body === undefined ? Buffer.alloc(0) : Buffer.from(JSON.stringify(body));
}

async function collect(response: ApiResponse): Promise<TestResponse> {
  const parts: Uint8Array[] = [];
  if (response.kind === 'bytes') {
    parts.push(response.body);
  } else if (response.kind === 'chunks') {
    for await (const chunk of response.chunks) {
      parts.push(chunk);
    }
  } else {
    throw new Error(`A ${response.kind} cannot be collected`);
  }
  const bytes = Buffer.concat(parts);
  const text = bytes.toString();
  const isJson = String(response.headers['content-type'] ?? '').includes('json');
  return {
    status: response.status,
    headers: response.headers,
    bytes,
    text,
    json: isJson && text !== '' ? (JSON.parse(text) as Peek) : {},
  };
}

function follow(run: (output: StreamOutput, signal: AbortSignal) => void): TestWatch {
  const controller = new AbortController();
  const lines: string[] = [];
  const waiting: ((line: string | undefined) => void)[] = [];
  let ended = false;
  const deliver = (line: string | undefined): void => {
    const waiter = waiting.shift();
    if (waiter !== undefined) {
      waiter(line);
    } else if (line !== undefined) {
      lines.push(line);
    }
  };
  run(
    {
      write: (chunk) => {
        for (const line of Buffer.from(chunk).toString().split('\n')) {
          if (line !== '') {
            deliver(line);
          }
        }
        return true;
      },
      end: () => {
        ended = true;
        for (const waiter of waiting.splice(0)) {
          waiter(undefined);
        }
      },
      onDrain: () => {},
    },
    controller.signal,
  );
  return {
    next: async () => {
      const line =
        lines.shift() ??
        (ended ? undefined : await new Promise<string | undefined>((resolve) => waiting.push(resolve)));
      return line === undefined ? undefined : JSON.parse(line);
    },
    get pending() {
      return lines.length;
    },
    close: () => controller.abort(),
  };
}
