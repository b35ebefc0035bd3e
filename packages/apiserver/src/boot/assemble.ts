import { quote } from '@wherry/api';
import type { FrontProxy } from '@wherry/client';
import type { Profiles, ZPages } from '@wherry/daemon';
import {
  type Clock,
  type FaultRegistry,
  type Health,
  type Logger,
  type Metrics,
  type Random,
  type Scope,
  versionInfo,
} from '@wherry/daemon';
import type { Gates } from '@wherry/formats';
import { AdmissionMetrics } from '../admission/admission-metrics.ts';
import { AdmissionChain } from '../admission/chain.ts';
import { type AdmissionOptions, admissionPlugins } from '../admission/plugins/enabled-plugins.ts';
import type { TolerationSeconds } from '../admission/plugins/tolerations.ts';
import { ExtensionClient, type ProxyCredentials } from '../aggregation/extension-client.ts';
import { ExtensionProxy } from '../aggregation/extension-proxy.ts';
import { ExtensionServers } from '../aggregation/extension-servers.ts';
import { MergedDiscovery } from '../aggregation/merged-discovery.ts';
import type { Auditor } from '../audit/auditor.ts';
import { abacAuthorizer } from '../auth/abac.ts';
import { AuthMetrics } from '../auth/auth-metrics.ts';
import { Authenticator, CLUSTER_INFO_PATH } from '../auth/authenticate.ts';
import { type Authorizer, AuthorizerChain } from '../auth/authorizer.ts';
import { BearerTokens } from '../auth/bearer-tokens.ts';
import { BootstrapTokens } from '../auth/bootstrap-tokens.ts';
import { alwaysAllow, alwaysDeny } from '../auth/fixed-decisions.ts';
import { Impersonation } from '../auth/impersonate.ts';
import { impersonationMetrics } from '../auth/impersonation-metrics.ts';
import { NodeAuthorizer } from '../auth/node-authorizer.ts';
import { RbacAuthorizer } from '../auth/rbac.ts';
import { RoleDelay } from '../auth/role-delay.ts';
import { SecretTokens } from '../auth/secret-tokens.ts';
import { ServiceAccountTokens, type TokenOptions, type TokenResult } from '../auth/service-account-tokens.ts';
import { superuserAuthorizer } from '../auth/superuser.ts';
import type { UserInfo } from '../auth/user.ts';
import { ObjectReader } from '../cache/object-reader.ts';
import type { StorageMediaType } from '../cache/stored-object.ts';
import { WatchCache } from '../cache/watch-cache.ts';
import type { Aggregation, ControllerContext } from '../controllers/context.ts';
import { createIfMissing } from '../controllers/loopback-writes.ts';
import { ClientFaults } from '../faults/client-faults.ts';
import { FlowControl } from '../flowcontrol/flow-control.ts';
import { type InflightLimits, MaxInFlight } from '../flowcontrol/max-in-flight.ts';
import type { HandlerOptions } from '../handler/call.ts';
import { Dispatcher } from '../handler/dispatch.ts';
import { createHandler } from '../handler/handler.ts';
import { Routes } from '../handler/non-resource-routes.ts';
import { RequestMetrics } from '../handler/request-metrics.ts';
import { followDeletions } from '../handler/stale-series.ts';
import type { KubeletOptions } from '../proxying/kubelets.ts';
import { parseServiceRanges } from '../registry/allocation/ip-range.ts';
import { NodePorts } from '../registry/allocation/node-ports.ts';
import { parsePortRange } from '../registry/allocation/port-bitmap.ts';
import { ServiceAllocation } from '../registry/allocation/service-allocation.ts';
import { Bookmarks } from '../registry/bookmarks.ts';
import { type ConsistencyRules, consistencyRules } from '../registry/consistency-rules.ts';
import type { Registry } from '../registry/context.ts';
import { conversionMetrics } from '../registry/custom/conversion-metrics.ts';
import { CustomKinds } from '../registry/custom/custom-kinds.ts';
import { GatedApi } from '../registry/gated-api.ts';
import { ConnectHandler } from '../registry/subresources/connect.ts';
import { Reviews } from '../registry/virtual/reviews.ts';
import { WatchMetrics } from '../registry/watch-metrics.ts';
import { ClientMetrics } from '../request/client-metrics.ts';
import type { DataSize, Handle } from '../request/exchange.ts';
import { WATCH_SECONDS_MIN } from '../request/timeouts.ts';
import { ObjectStore } from '../resources/object-store.ts';
import { KindTable, type KindTableOptions } from '../resources/served-kind.ts';
import type { Storage } from '../storage/storage.ts';
import { AnswerCache } from '../webhook-client/answer-cache.ts';
import { WebhookClient } from '../webhook-client/webhook-client.ts';
import { componentProbes } from './component-probes.ts';
import type { Login } from './login-flags.ts';
import type { FailureParts } from './mitigations.ts';
import type { CorePlatform } from './platform.ts';
import { registerServerMetrics } from './server-metrics.ts';

export interface ApiserverOptions extends Login, Pick<HandlerOptions, 'requestMsMax' | 'transportSecurity'> {
  readonly storage: Storage;
  readonly mediaType?: StorageMediaType | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly health: Health;
  /** Absent without --enable-fault-injection. */
  readonly faults?: FaultRegistry | undefined;
  readonly bugs?: Partial<ConsistencyRules>;
  readonly parts: FailureParts;
  readonly tokens: TokenOptions;
  /** If this is undefined, the URI is this server's /openid/v1/jwks. */
  readonly jwksUri: string | undefined;
  readonly bootstrapTokenAuth: boolean;
  /** The flag --enable-aggregator-routing=false makes this true. */
  readonly usesClusterIp?: boolean;
  /** The flag --service-account-lookup=false makes this true. */
  readonly trustsLegacyTokens?: boolean;
  /** Absent without --profiling. */
  readonly profiles?: Profiles | undefined;
  readonly zPages?: ZPages | undefined;
  /** Users from --token-auth-file, by token hash. */
  readonly tokenFile: ReadonlyMap<string, UserInfo>;
  readonly kubelets: KubeletOptions | undefined;
  /** Reach pods through their kubelets, because this server is outside the pod network. */
  readonly podsByKubelet: boolean;
  /** The front-proxy client certificate for extension API servers. */
  readonly proxyCredentials: ProxyCredentials | undefined;
  /** Absent without --requestheader-client-ca-file. */
  readonly frontProxy?: FrontProxy | undefined;
  /** The URLs that are probed for componentstatuses, by the name of the component. */
  readonly healthUrls: Readonly<Record<string, string>>;
  /** One CIDR, or one per IP family separated by a comma. */
  readonly serviceRange: string;
  readonly nodePortRange: string;
  readonly tolerations: TolerationSeconds;
  readonly admission: AdmissionOptions;
  readonly eventTtlSeconds: number;
  readonly watchSecondsMin?: number;
  readonly isServed?: KindTableOptions['isServed'];
  readonly inflight: InflightLimits;
  readonly priorityAndFairness: boolean;
  readonly gates?: Gates | undefined;
  readonly auditor?: Auditor;
  readonly serverAddress: string;
  readonly platform: CorePlatform;
}

/** An API server without transport or background work. `startApiserver` runs one, and tests call it directly. */
export interface Apiserver extends ControllerContext {
  readonly handle: Handle;
  readonly watchCache: WatchCache;
  readonly roleDelay: RoleDelay;
  readonly bookmarks: Bookmarks;
  readonly tokens: ServiceAccountTokens;
  /** Undefined with --enable-priority-and-fairness=false. */
  readonly flowControl: FlowControl | undefined;
}

/** Wires the components together. */
export function assemble(options: ApiserverOptions): Apiserver {
  const { storage, clock, random, logger, metrics, faults, platform, parts } = options;
  const { defer, compression } = platform;
  const watchCache = new WatchCache({ rules: parts.cache, storage, clock, logger, faults, defer, compression });
  const reader = new ObjectReader(watchCache);
  const { eventTtlSeconds, isServed, mediaType, gates } = options;
  const kinds = new KindTable({ watchCache, reader, eventTtlSeconds, isServed, mediaType, gates });
  const objects = new ObjectStore(storage, watchCache, faults);
  const tokens = new ServiceAccountTokens(options.tokens, reader, clock, random);
  const bearerTokens = new BearerTokens({
    file: options.tokenFile,
    accounts: tokens,
    secrets: new SecretTokens(tokens, options.trustsLegacyTokens ? undefined : reader),
    bootstrap: options.bootstrapTokenAuth ? new BootstrapTokens(reader, clock) : undefined,
    external: options.externalTokens,
    cache: new AnswerCache<TokenResult>(clock),
    lengthOf: parts.lengthOf,
  });
  const rbac = new RbacAuthorizer(reader);
  const roleDelay = new RoleDelay(clock, parts.roleDelayMs, async (signal) => {
    if (!platform.meter?.isLimited) {
      return;
    }
    await platform.meter.accept?.(signal);
    await platform.meter.serve(signal);
  });
  const authorizer = authorizers(options, reader, rbac, roleDelay);
  const { kubelets, usesClusterIp } = options;
  const tunnels = options.podsByKubelet && kubelets !== undefined ? { kubelets, reader } : undefined;
  const outbound = platform.outbound(clock, tunnels);
  const clientMetrics = ClientMetrics.of(metrics);
  const webhooks = new WebhookClient({ clientMetrics, outbound, reader, clock, random, usesClusterIp });
  const conversion = { client: webhooks, random, observe: conversionMetrics(metrics, clock) };
  const customKinds = new CustomKinds({
    kinds,
    watchCache,
    reader,
    clock,
    logger,
    conversion,
  });
  const quotas = kinds.storedKind('', 'resourcequotas');
  const ensureNamespace = (name: string): Promise<boolean> =>
    createIfMissing(registry, kinds, '', 'namespaces', { kind: 'Namespace', apiVersion: 'v1', metadata: { name } });
  const admission = new AdmissionChain(
    admissionPlugins({ ...options, reader, objects, quotas, kinds, rbac, authorizer, webhooks, ensureNamespace }),
    new AdmissionMetrics(metrics, clock),
  );
  const addresses = kinds.storedKind('networking.k8s.io', 'ipaddresses');
  const serviceRanges = parseServiceRanges(options.serviceRange);
  const allocation = new ServiceAllocation({
    objects,
    reader,
    nodePorts: new NodePorts(storage, random, parsePortRange(options.nodePortRange), mediaType),
    ranges: serviceRanges,
    addresses,
    metrics,
    clock,
    random,
    logger,
  });
  const registry: Registry = {
    storage,
    mediaType,
    objects,
    watchCache,
    reader,
    admission,
    ownWrites: parts.ownWrites,
    clientMetrics,
    fillFailure: parts.cacheReadiness.fillFailure,
    lengthOf: parts.lengthOf,
    authorizer,
    allocation,
    endpoints: kinds.storedKind('', 'endpoints'),
    checkSignature: platform.checkSignature,
    clock,
    random,
    logger,
    faults,
    clientFaults: faults && new ClientFaults(faults, clock, logger, () => watchCache.revision),
    consistency: { ...consistencyRules, ...options.bugs },
    watchMetrics: new WatchMetrics(metrics),
    watchSecondsMin: options.watchSecondsMin || WATCH_SECONDS_MIN,
    deniesPrivileged: options.admission.deniesPrivileged === true,
    gates: options.gates,
    gatedApi: new GatedApi(options),
  };
  const bookmarks = new Bookmarks(watchCache, clock);
  const seats = options.inflight.readOnly + options.inflight.mutating;
  const flowControl = options.priorityAndFairness
    ? new FlowControl({ reader, clock, metrics, seats, estimateWrite: parts.estimateWrite })
    : undefined;
  const dispatcher = new Dispatcher({
    kinds,
    reviews: new Reviews(authorizer, bearerTokens),
    tokens,
    bookmarks,
    nodes: new ConnectHandler(kubelets, outbound, clock, logger),
    probes: componentProbes(options.healthUrls, storage, outbound, clock),
    gates: options.gates,
  });
  const requestMetrics = new RequestMetrics(metrics, clock);
  const aggregation: Aggregation = {
    onDiscoveryRefused: () => requestMetrics.discoveryRefused(),
    servers: new ExtensionServers(reader, usesClusterIp),
    client: new ExtensionClient(options.proxyCredentials, outbound, clock, random),
    discovery: new MergedDiscovery(),
  };
  const version = versionInfo(platform.name, platform.nodeVersion);
  registerServerMetrics(metrics, { kinds, reader, version });
  platform.meter?.follow(() => cachedSize(kinds));
  const routes = new Routes({
    loaded: platform.loaded,
    kinds,
    flowControl,
    profiles: options.profiles,
    zPages: options.zPages,
    health: options.health,
    metrics,
    beforeScrape: followDeletions(metrics, kinds, reader),
    tokens,
    version,
    serverAddress: options.serverAddress,
    serviceRange: serviceRanges[0],
    mergedDiscovery: aggregation.discovery,
    jwksUri: options.jwksUri ?? `https://${options.serverAddress}/openid/v1/jwks`,
  });
  const authMetrics = new AuthMetrics(metrics);
  const onUnauthenticated = (reason: string | undefined, elapsedMs: number): void => {
    authMetrics.authenticationFailed(reason !== undefined, elapsedMs);
    // The client gets only 401, so this is where an administrator finds the reason.
    if (reason !== undefined) {
      logger.warn({ err: { message: reason } }, 'Unable to authenticate the request');
    }
  };
  const handle = createHandler({
    authenticator: new Authenticator(
      clock,
      bearerTokens,
      // AlwaysAllow would let anyone change it.
      options.bootstrapTokenAuth && !options.authorizationModes.includes('AlwaysAllow') ? [CLUSTER_INFO_PATH] : [],
      onUnauthenticated,
      options,
    ),
    authorizer,
    impersonation: new Impersonation(impersonationMetrics(metrics, clock)),
    limits: flowControl ?? new MaxInFlight(options.inflight),
    kinds,
    customKinds,
    registry,
    dispatcher,
    routes,
    extensions: new ExtensionProxy({ ...aggregation, frontProxy: options.frontProxy, logger }),
    metrics: requestMetrics,
    authMetrics,
    requestMsMax: options.requestMsMax,
    transportSecurity: options.transportSecurity,
    compress: platform.compress,
    meter: platform.meter,
    gates: options.gates,
    auditor: options.auditor,
    clock,
    random,
    logger,
  });
  return { handle, registry, kinds, customKinds, watchCache, roleDelay, bookmarks, tokens, flowControl, aggregation };
}

/** Fills the watch cache, then follows the store and the CustomResourceDefinitions until the scope closes. */
export async function loadFromStore({ watchCache, customKinds }: Apiserver, scope: Scope): Promise<void> {
  await watchCache.start(scope, () => customKinds.prepare(scope.signal));
  await customKinds.start(scope);
}

function cachedSize(kinds: KindTable): DataSize {
  // The versions of a resource share one cache.
  const caches = new Set([...kinds.all()].flatMap(({ storedKind }) => storedKind?.cache ?? []));
  let objects = 0;
  let sizeBytes = 0;
  for (const cache of caches) {
    objects += cache.count;
    sizeBytes += cache.sizeBytes;
  }
  return { objects, sizeBytes };
}

function authorizers(login: Login, reader: ObjectReader, rbac: RbacAuthorizer, roleDelay: RoleDelay): Authorizer {
  const builtIn = (mode: string): Authorizer => {
    switch (mode) {
      case 'Node':
        return new NodeAuthorizer(reader, roleDelay);
      case 'RBAC':
        return roleDelay.guard(rbac);
      case 'AlwaysAllow':
        return alwaysAllow;
      case 'AlwaysDeny':
        return alwaysDeny;
      case 'ABAC':
        return abacAuthorizer(login.abacPolicies ?? []);
      default:
        throw new Error(`authorization-mode ${quote(mode)} is not a valid mode`);
    }
  };
  const named = (mode: string) => ({ name: mode.toLowerCase(), authorizer: builtIn(mode) });
  return (
    login.authorizers?.(builtIn) ?? new AuthorizerChain([superuserAuthorizer, ...login.authorizationModes.map(named)])
  );
}
