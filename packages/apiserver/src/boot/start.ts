import { resources } from '@wherry/api';
import {
  bugParts,
  FATAL_EXIT_CODE,
  Health,
  type HealthCheck,
  type Host,
  inGoWording,
  logWaitFromNow,
  Scope,
  tlsPolicyOf,
} from '@wherry/daemon';
import { formatHostPort, isIpv6, messageOf, parseIp } from '@wherry/formats';
import { UnreadablePluginFile } from '../admission/configuration/admission-file.ts';
import type { AdmissionOptions } from '../admission/plugins/enabled-plugins.ts';
import { findUnappliedPolicies } from '../admission/unapplied-policies.ts';
import { storageMediaTypes } from '../cache/stored-object.ts';
import { EndpointReconciler } from '../controllers/endpoint-reconciler.ts';
import { parseServiceRanges } from '../registry/allocation/ip-range.ts';
import { parsePortRange } from '../registry/allocation/port-bitmap.ts';
import type { Handle } from '../request/exchange.ts';
import { readRuntimeConfig } from '../resources/runtime-config.ts';
import { PostStartHooks } from '../startup/post-start-hooks.ts';
import { CacheLoad, NoStorage, StartupFailure } from '../startup/startup.ts';
import type { Storage } from '../storage/storage.ts';
import type { ServerOptions } from '../transport/server.ts';
import { abruptShutdown, SHUTDOWN_DELAY } from '../transport/shutdown.ts';
import { type Apiserver, type ApiserverOptions, assemble, loadFromStore } from './assemble.ts';
import { startAudit } from './audit.ts';
import { runBackground } from './background.ts';
import { type BootstrapOptions, bootstrapHooks, ensureAuthenticationConfigMap, systemObjects } from './bootstrap.ts';
import { bugs } from './bugs.ts';
import { openCertificates } from './certificate-files.ts';
import type { Encryption } from './encryption.ts';
import { type Files, readFiles } from './files.ts';
import type { ApiserverFlags } from './flags.ts';
import { loginFromFlags } from './login.ts';
import type { Login } from './login-flags.ts';
import { failurePartsOf, shutdownOf } from './mitigations.ts';
import type { ApiserverPlatform, Listener } from './platform.ts';
import { connectStorage } from './store-client.ts';
import { StoreHealth } from './store-health.ts';

/** The time that a shutdown may take beside the wait for open requests. */
const CLEANUP_MS_MAX = 5_000;

interface StartOptions {
  readonly flags: ApiserverFlags;
  readonly host: Host;
  readonly storage: Storage;
  readonly platform: ApiserverPlatform;
}

/**
 * Starts an API server. Once it listens, /readyz lists what is pending, and it is ready after its post-start hooks.
 * @returns its health checks
 */
export async function startApiserver(flags: ApiserverFlags, host: Host, platform: ApiserverPlatform): Promise<Health> {
  const health = new Health(flags['withhold-health-reasons']);
  let files: Files;
  try {
    files = await readFiles(flags, platform, host);
  } catch (error) {
    if (!((error as Error).cause instanceof UnreadablePluginFile)) {
      throw error;
    }
    host.exit(FATAL_EXIT_CODE, messageOf(error));
    return health;
  }
  let plain: StartOptions;
  try {
    plain = { flags, host, platform, storage: await connectStorage(flags, host, platform) };
  } catch (error) {
    new NoStorage(inGoWording(messageOf(error))).exit(host);
    return health;
  }
  const encryption = await encryptionFromFlags(plain);
  const storage = encryption?.storage ?? plain.storage;
  const options = { ...plain, storage };
  const { scope, logger } = host;
  checkFamilies(flags);
  checkNodePort(flags);
  const parts = failurePartsOf(host, flags['max-startup-wait']);
  const auditor = await startAudit(flags, host, platform);
  const login = await loginFromFlags(flags, host, platform);
  const admission = await admissionFromFlags(options, files);
  const server = assembleFromFlags(options, files, { ...login, parts, health, admission, ...(auditor && { auditor }) });
  if (flags['encryption-provider-config-automatic-reload']) {
    encryption?.reloadAutomatically(server.watchCache);
  }
  addHealthChecks(health, options, () => parts.cacheReadiness.unsynced(server.watchCache, server.registry.reader));
  let shutdown = shutdownOf(host, flags['shutdown-watch-termination-grace-period']);
  let delayMs = flags['shutdown-delay-duration'];
  scope.shutdownMsMax = delayMs + shutdown.graceMs + CLEANUP_MS_MAX;
  const giveUp = (error: unknown): void => {
    if (!(error instanceof StartupFailure)) {
      throw error;
    }
    shutdown = abruptShutdown;
    delayMs = 0;
    error.exit(host);
  };
  scope.onClose(() => storage.close());
  const watchScope = scopeOfWatches(host);
  const cacheLoad = new CacheLoad(async () => {
    await loadFromStore(server, watchScope);
    reportUnappliedPolicies(server, options);
  }, host);
  const hooks = new PostStartHooks(health, host.clock, flags['livez-grace-period'], (check) =>
    parts.cacheReadiness.isHookBlocked(server.registry.reader, check),
  );
  let http: Listener;
  try {
    const hasStore = parts.startup.reachStore(storage, host);
    const opens = hasStore.then(() => parts.startup.prepare(cacheLoad, host));
    const handle = parts.gate.guard(server.handle);
    [http] = await Promise.all([listen(server, handle, { hasStore, opens }, options, files), opens]);
  } catch (error) {
    giveUp(error);
    return health;
  }
  scope.onClose(async () => {
    logWaitFromNow(host.logger, { ...SHUTDOWN_DELAY, ms: delayMs });
    if (delayMs > 0) {
      await host.clock.sleep(delayMs);
    }
    await http.close(shutdown);
  });
  const { port } = http.address;
  const bootstrap: BootstrapOptions = {
    serviceRange: flags['service-cluster-ip-range'],
    securePort: port,
    nodePort: flags['kubernetes-service-node-port'],
    get clientAuthority() {
      return files.clientAuthority;
    },
    frontProxy: files.frontProxy,
    hasOnlyUpstreamBindings: flags['upstream-rbac-bootstrap'],
    monitoredPaths: host.zPages?.paths,
  };
  const { first, others } = bootstrapHooks(server, bootstrap);
  const addresses = flags['bind-address'].split(',').map((address) => formatHostPort(address, port));
  logger.info({ address: http.address }, `Serving securely on ${addresses.join(', ')}`);
  const endpoints =
    flags['endpoint-reconciler-type'] === 'none'
      ? undefined
      : new EndpointReconciler(server, host.clock, flags['advertise-address'], port);
  const load = async (): Promise<void> => {
    // A new cluster has no roles that a client could wait for.
    const isNew = server.watchCache.hasLoaded && server.registry.reader.cacheOf(resources.clusterroles).count === 0;
    await Promise.all([cacheLoad.run(), isNew ? undefined : server.roleDelay.wait(scope.signal)]);
    if (endpoints !== undefined) {
      scope.run('removal of a stale endpoint', () => endpoints.removeStaleAddress());
    }
    hooks.loaded();
    parts.gate.loaded();
  };
  scope.run('start', async () => {
    try {
      await parts.startup.afterListening({ load, first, others, finished: ({ name }) => hooks.finish(name) }, host);
    } catch (error) {
      return giveUp(error);
    }
    parts.gate.bootstrapped();
    logger.info({ revision: server.watchCache.revision }, 'ready');
    runBackground(server, host, {
      storage,
      hostname: platform.hostname,
      endpoints,
      compactEveryMs: flags['etcd-compaction-interval'],
      systemObjects: systemObjects(bootstrap),
    });
  });
  return health;
}

/** Reports the stored policies that are not applied: now, and when the store has been restored under this server. */
function reportUnappliedPolicies({ registry, watchCache }: Apiserver, { flags, host }: StartOptions): void {
  const switches = { gates: host.gates, disabledPlugins: flags['disable-admission-plugins'] };
  const report = (): void => {
    for (const { switchedOffBy, message } of findUnappliedPolicies(registry.reader, switches)) {
      host.logger.warn({ switchedOffBy }, message);
    }
  };
  report();
  watchCache.onReload(report);
}

/** A scope for the work that open watches need. It closes after the listener, whose `onClose` must come later. */
function scopeOfWatches({ scope, logger }: Host): Scope {
  const watches = new Scope('watches', logger, (work, error) => scope.run(work, () => Promise.reject(error)));
  scope.onClose(() => watches.close());
  return watches;
}

function addHealthChecks(health: Health, { flags, host, storage }: StartOptions, informerSync: HealthCheck): void {
  const storeHealth = new StoreHealth(storage, host.clock);
  // Always healthy: logging is synchronous, and a process that cannot log exits.
  health.addLive('log', () => undefined);
  health.addLive('etcd', () => storeHealth.live(flags['etcd-healthcheck-timeout']));
  health.addReady('etcd', () => storeHealth.ready(flags['etcd-readycheck-timeout']));
  // The check before it has just waited for the store.
  health.addReadyzOnly('etcd-readiness', () => storeHealth.live(flags['etcd-readycheck-timeout']));
  health.addReadyzOnly('informer-sync', informerSync);
  health.addReadyzOnly('shutdown', () => (host.scope.signal.aborted ? 'process is shutting down' : undefined));
}

/** Opens the port, and from then on follows the files of certificates. */
async function listen(
  server: Apiserver,
  handle: Handle,
  stages: Pick<ServerOptions, 'hasStore' | 'opens'>,
  { flags, host, platform }: StartOptions,
  files: Files,
): Promise<Listener> {
  const { certificates } = platform;
  const follow = certificates && openCertificates(flags, files, certificates);
  const handshakeErrors = host.metrics.counter(
    'apiserver_tls_handshake_errors_total',
    "Number of requests dropped with 'TLS handshake error from' error",
  );
  const listener = await platform.listen({
    handle,
    ...stages,
    tlsPolicy: tlsPolicyOf(flags),
    streamsMax: flags['http2-max-streams-per-connection'],
    host: flags['bind-address'],
    port: flags['secure-port'],
    certificate: files.certificate,
    key: files.key,
    authorities: {
      get clients() {
        return files.clientAuthority;
      },
      get frontProxy() {
        return files.frontProxy?.authority;
      },
    },
    clock: host.clock,
    logger: host.logger,
    onHandshakeError: () => handshakeErrors.inc(),
  });
  const publishAuthorities = (): void => {
    ensureAuthenticationConfigMap(server, files).catch((error: unknown) =>
      host.logger.warn({ err: error }, 'cannot publish the new CA for extension API servers'),
    );
  };
  follow?.({ serving: (cert, key) => listener.useCertificate?.(cert, key), authority: publishAuthorities }, host);
  return listener;
}

async function admissionFromFlags(
  { flags, host, platform }: StartOptions,
  { admission: configuration }: Files,
): Promise<AdmissionOptions> {
  const { 'enable-admission-plugins': enable, 'disable-admission-plugins': disable } = flags;
  const both = enable.filter((name) => disable.includes(name));
  if (both.length > 0) {
    throw new Error(`[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`);
  }
  const offUpstream =
    flags['optional-node-restriction'] && !enable.includes('NodeRestriction') ? ['NodeRestriction'] : [];
  const imagePolicy = enable.includes('ImagePolicyWebhook') ? await platform.load.imagePolicy?.() : undefined;
  return {
    enable,
    disable: [...disable, ...offUpstream],
    configuration,
    imagePolicyWebhook: imagePolicy && ((policy) => imagePolicy.imagePolicyWebhook(policy, host)),
    deniesPrivileged: !flags['allow-privileged'],
  };
}

async function encryptionFromFlags({ flags, host, storage, platform }: StartOptions): Promise<Encryption | undefined> {
  const path = flags['encryption-provider-config'];
  if (path) {
    return (await platform.load.encryption()).startEncryption(path, storage, flags['etcd-prefix'], host);
  }
  if (!flags['encryption-provider-config-automatic-reload']) {
    return undefined;
  }
  throw new Error('--encryption-provider-config-automatic-reload must be set with --encryption-provider-config');
}

/** default/kubernetes has the primary service IP family, so the advertised address must have it too. */
function checkFamilies(flags: ApiserverFlags): void {
  const address = flags['advertise-address'];
  const [range] = parseServiceRanges(flags['service-cluster-ip-range']);
  if (parseIp(address) === undefined || isIpv6(address) === (range.family === 'IPv6')) {
    return;
  }
  throw new Error(`service IP family "${range.cidr}" must match public address family "${address}"`);
}

function checkNodePort({
  'kubernetes-service-node-port': port,
  'service-node-port-range': range,
}: ApiserverFlags): void {
  const { from, to } = parsePortRange(range);
  if (port === 0 || (port >= from && port <= to)) {
    return;
  }
  throw new Error(`kubernetes service node port range ${from}-${to} doesn't contain ${port}`);
}

function assembleFromFlags(
  options: StartOptions,
  files: Files,
  prepared: Login & Pick<ApiserverOptions, 'parts' | 'health' | 'admission' | 'auditor'>,
): Apiserver {
  const { flags, host, storage, platform } = options;
  const [issuer, ...formerIssuers] = flags['service-account-issuer'];
  if (issuer === undefined) {
    throw new Error('--service-account-issuer is empty, must name an issuer');
  }
  return assemble({
    storage,
    mediaType: storageMediaTypes.find((type) => type === flags['storage-media-type']),
    clock: host.clock,
    random: host.random,
    logger: host.logger,
    metrics: host.metrics,
    faults: host.faults?.registry,
    ...prepared,
    bugs: bugParts(bugs, flags.bug, host.faults),
    tokens: {
      keys: platform.tokenKeys(files.signingKey, files.verifyingKeys),
      issuers: [issuer, ...formerIssuers],
      audiences: flags['api-audiences'] ?? flags['service-account-issuer'],
      extendExpiration: flags['service-account-extend-token-expiration'],
      expirationSecondsMax: Math.floor(flags['service-account-max-token-expiration'] / 1000),
    },
    jwksUri: flags['service-account-jwks-uri'],
    tokenFile: files.tokenFile,
    usesClusterIp: !flags['enable-aggregator-routing'],
    trustsLegacyTokens: !flags['service-account-lookup'],
    profiles: flags.profiling ? platform.profiles?.(host.clock) : undefined,
    bootstrapTokenAuth: flags['enable-bootstrap-token-auth'],
    kubelets: files.kubelet,
    podsByKubelet: flags['pods-by-kubelet'],
    proxyCredentials: files.proxy,
    frontProxy: files.frontProxy,
    healthUrls: {
      scheduler: flags['scheduler-healthz-url'],
      'controller-manager': flags['controller-manager-healthz-url'],
    },
    serviceRange: flags['service-cluster-ip-range'],
    nodePortRange: flags['service-node-port-range'],
    tolerations: {
      notReady: flags['default-not-ready-toleration-seconds'],
      unreachable: flags['default-unreachable-toleration-seconds'],
    },
    requestMsMax: flags['request-timeout'],
    watchSecondsMin: flags['min-request-timeout'],
    transportSecurity: flags['strict-transport-security-directives'].join('; '),
    eventTtlSeconds: Math.ceil(flags['event-ttl'] / 1000),
    isServed: readRuntimeConfig(flags['runtime-config']).isServed,
    gates: host.gates,
    zPages: host.zPages,
    priorityAndFairness: flags['enable-priority-and-fairness'],
    inflight: { readOnly: flags['max-requests-inflight'], mutating: flags['max-mutating-requests-inflight'] },
    serverAddress: formatHostPort(flags['external-hostname'] ?? flags['advertise-address'], flags['secure-port']),
    platform,
  });
}
