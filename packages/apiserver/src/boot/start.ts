import { bugParts, Health, type Host, Scope } from '@wherry/daemon';
import { formatHostPort, isIpv6, parseIp } from '@wherry/formats';
import type { Auditor } from '../audit/auditor.ts';
import { parseServiceRanges } from '../registry/allocation/ip-range.ts';
import type { Handle } from '../request/exchange.ts';
import { readRuntimeConfig } from '../resources/runtime-config.ts';
import { PostStartHooks } from '../startup/post-start-hooks.ts';
import { CacheLoad, StartupFailure } from '../startup/startup.ts';
import type { Storage } from '../storage/storage.ts';
import { abruptShutdown } from '../transport/shutdown.ts';
import { type Apiserver, assemble, loadFromStore } from './assemble.ts';
import { startAudit } from './audit.ts';
import { runBackground } from './background.ts';
import { type BootstrapOptions, bootstrapHooks, systemObjects } from './bootstrap.ts';
import { bugs } from './bugs.ts';
import type { Encryption } from './encryption.ts';
import { type Files, readFiles } from './files.ts';
import type { ApiserverFlags } from './flags.ts';
import { loginFromFlags } from './login.ts';
import type { Login } from './login-flags.ts';
import { type FailureParts, failurePartsOf, shutdownOf } from './mitigations.ts';
import type { ApiserverPlatform } from './platform.ts';
import { connectStorage } from './store-client.ts';
import { StoreHealth } from './store-health.ts';

/** The exit code of klog.Fatalf, with which upstream gives up. */
const FATAL_EXIT_CODE = 255;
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
  const plain = { flags, host, platform, storage: await connectStorage(flags, host, platform) };
  const encryption = await encryptionFromFlags(plain);
  const storage = encryption?.storage ?? plain.storage;
  const options = { ...plain, storage };
  const { scope, logger } = host;
  checkFamilies(flags);
  const parts = failurePartsOf(host);
  const health = new Health();
  const files = await readFiles(flags, platform.readFile);
  const auditor = await startAudit(flags, host, platform);
  const login = await loginFromFlags(flags, host, platform);
  const server = assembleFromFlags(options, parts, files, health, auditor, login);
  if (flags['encryption-provider-config-automatic-reload']) encryption?.reloadAutomatically(server.watchCache);
  addHealthChecks(health, options, () => parts.isSynced(server.watchCache));
  let shutdown = shutdownOf(host, flags['shutdown-watch-termination-grace-period']);
  scope.shutdownMsMax = shutdown.graceMs + CLEANUP_MS_MAX;
  const giveUp = (error: unknown): void => {
    if (!(error instanceof StartupFailure)) throw error;
    shutdown = abruptShutdown;
    host.exit(FATAL_EXIT_CODE, error.message);
  };
  scope.onClose(() => storage.close());
  const watchScope = scopeOfWatches(host);
  const cacheLoad = new CacheLoad(() => loadFromStore(server, watchScope), host);
  try {
    await parts.startup.beforeListening(storage, cacheLoad, host);
  } catch (error) {
    giveUp(error);
    return health;
  }
  const hooks = new PostStartHooks(health, host.clock, flags['livez-grace-period']);
  const http = await listen(parts.gate.guard(server.handle), options, files);
  scope.onClose(() => http.close(shutdown));
  const { port } = http.address;
  const bootstrap: BootstrapOptions = {
    serviceRange: flags['service-cluster-ip-range'],
    securePort: port,
    clientAuthority: files.clientAuthority,
    frontProxy: files.frontProxy,
    authorizationModes: login.authorizationModes,
  };
  const { first, others } = bootstrapHooks(server, bootstrap);
  logger.info({ address: http.address }, 'listening');
  const load = async (): Promise<void> => {
    await Promise.all([cacheLoad.run(), server.roleDelay.wait(scope.signal)]);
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
      address: flags['advertise-address'],
      port,
      compactEveryMs: flags['etcd-compaction-interval'],
      followsLeases: parts.followsLeases,
      systemObjects: systemObjects(bootstrap),
    });
  });
  return health;
}

/** A scope for the work that open watches need. It closes after the listener, whose `onClose` must come later. */
function scopeOfWatches({ scope, logger }: Host): Scope {
  const watches = new Scope('watches', logger, (work, error) => scope.run(work, () => Promise.reject(error)));
  scope.onClose(() => watches.close());
  return watches;
}

function addHealthChecks(health: Health, { flags, host, storage }: StartOptions, isSynced: () => boolean): void {
  const storeHealth = new StoreHealth(storage, host.clock);
  // Always healthy: logging is synchronous, and a process that cannot log exits.
  health.addLive('log', () => undefined);
  health.addLive('etcd', () => storeHealth.live(flags['etcd-healthcheck-timeout']));
  health.addReady('etcd', () => storeHealth.ready(flags['etcd-readycheck-timeout']));
  health.addReady('informer-sync', () => (isSynced() ? undefined : 'the watch on the store does not run'));
  health.addReady('shutdown', () => (host.scope.signal.aborted ? 'process is shutting down' : undefined));
}

function listen(handle: Handle, { flags, host, platform }: StartOptions, files: Files) {
  const handshakeErrors = host.metrics.counter(
    'apiserver_tls_handshake_errors_total',
    "Number of requests dropped with 'TLS handshake error from' error",
  );
  return platform.listen({
    handle,
    host: flags['bind-address'],
    port: flags['secure-port'],
    certificate: files.certificate,
    key: files.key,
    authorities: { clients: files.clientAuthority, frontProxy: files.frontProxy?.authority },
    clock: host.clock,
    logger: host.logger,
    onHandshakeError: () => handshakeErrors.inc(),
  });
}

async function encryptionFromFlags({ flags, host, storage, platform }: StartOptions): Promise<Encryption | undefined> {
  const path = flags['encryption-provider-config'];
  if (path) return (await platform.load.encryption()).startEncryption(path, storage, flags['etcd-prefix'], host);
  if (!flags['encryption-provider-config-automatic-reload']) return undefined;
  throw new Error('--encryption-provider-config-automatic-reload must be set with --encryption-provider-config');
}

/** default/kubernetes has the primary service IP family, so the advertised address must have it too. */
function checkFamilies(flags: ApiserverFlags): void {
  const address = flags['advertise-address'];
  const [range] = parseServiceRanges(flags['service-cluster-ip-range']);
  if (parseIp(address) === undefined || isIpv6(address) === (range.family === 'IPv6')) return;
  throw new Error(`service IP family "${range.cidr}" must match public address family "${address}"`);
}

function assembleFromFlags(
  options: StartOptions,
  parts: FailureParts,
  files: Files,
  health: Health,
  auditor: Auditor | undefined,
  login: Login,
): Apiserver {
  const { flags, host, storage, platform } = options;
  const [issuer, ...formerIssuers] = flags['service-account-issuer'];
  if (issuer === undefined) {
    throw new Error('--service-account-issuer is empty, must name an issuer');
  }
  return assemble({
    storage,
    clock: host.clock,
    random: host.random,
    logger: host.logger,
    metrics: host.metrics,
    faults: host.faults?.registry,
    parts,
    bugs: bugParts(bugs, flags.bug, host.faults),
    health,
    tokens: {
      keys: platform.tokenKeys(files.signingKey, files.verifyingKeys),
      issuers: [issuer, ...formerIssuers],
      audiences: flags['api-audiences'] ?? flags['service-account-issuer'],
      extendExpiration: flags['service-account-extend-token-expiration'],
      expirationSecondsMax: Math.floor(flags['service-account-max-token-expiration'] / 1000),
    },
    jwksUri: flags['service-account-jwks-uri'],
    tokenFile: files.tokenFile,
    bootstrapTokenAuth: flags['enable-bootstrap-token-auth'],
    kubelets: files.kubelet && {
      ...files.kubelet,
      addressTypes: flags['kubelet-preferred-address-types'],
      loopbackPorts: flags['loopback-kubelet-ports'],
    },
    podsByKubelet: flags['pods-by-kubelet'],
    ...(auditor === undefined ? {} : { auditor }),
    proxyCredentials: files.proxy,
    frontProxy: files.frontProxy,
    healthUrls: {
      scheduler: flags['scheduler-healthz-url'],
      'controller-manager': flags['controller-manager-healthz-url'],
    },
    serviceRange: flags['service-cluster-ip-range'],
    nodePortRange: flags['service-node-port-range'],
    ...login,
    tolerations: {
      notReady: flags['default-not-ready-toleration-seconds'],
      unreachable: flags['default-unreachable-toleration-seconds'],
    },
    admission: {
      enable: flags['enable-admission-plugins'],
      disable: flags['disable-admission-plugins'],
      configuration: files.admission,
    },
    eventTtlSeconds: Math.ceil(flags['event-ttl'] / 1000),
    isServed: readRuntimeConfig(flags['runtime-config']).isServed,
    disabledGates: host.disabledGates,
    priorityAndFairness: flags['enable-priority-and-fairness'],
    inflight: { readOnly: flags['max-requests-inflight'], mutating: flags['max-mutating-requests-inflight'] },
    serverAddress: formatHostPort(flags['advertise-address'], flags['secure-port']),
    platform,
  });
}
