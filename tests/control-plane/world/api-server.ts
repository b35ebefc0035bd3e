import { Health, pause, type Random } from '@wherry/daemon';
import type { StoreClient } from '@wherry/store/client';
import { defaultConfiguration } from '../../../packages/apiserver/src/admission/plugins/configuration.ts';
import { pemTokenKeys } from '../../../packages/apiserver/src/auth/pem-token-keys.ts';
import { type Apiserver, assemble } from '../../../packages/apiserver/src/boot/assemble.ts';
import { runBackground } from '../../../packages/apiserver/src/boot/background.ts';
import { bootstrap } from '../../../packages/apiserver/src/boot/bootstrap.ts';
import { nodePlatform } from '../../../packages/apiserver/src/boot/node-platform.ts';
import type { Handle } from '../../../packages/apiserver/src/request/exchange.ts';
import { ClientStorage } from '../../../packages/apiserver/src/storage/client-storage.ts';
import { privateKey, publicKey } from '../../../packages/apiserver/src/testing/test-server.ts';
import type { SimulatedHost } from './process.ts';
import { type StoreConditions, slowStore } from './slow-store.ts';

const SERVICE_RANGE = '10.96.0.0/12';
const AUTHORIZATION_MODES = ['Node', 'RBAC'];
const ISSUER = 'https://kubernetes.default.svc.cluster.local';
const SECURE_PORT = 6443;
const RETRY_MS = 100;
/** A watch that was disconnected for two of these intervals must relist. */
const COMPACT_EVERY_MS = 30_000;
/** Pods leave dead nodes after this long; upstream's 300 s would make each run ten times as long. */
const TOLERATION_SECONDS = 20;

export interface ApiServerOptions {
  readonly store: StoreClient;
  readonly conditions: StoreConditions;
  readonly random: Random;
  readonly address: string;
  /** Called when the server starts serving. */
  readonly onReady: (handle: Handle) => void;
}

/** The whole API server except its sockets, wired as in `startApiserver`. */
export function runApiServer(host: SimulatedHost, options: ApiServerOptions): void {
  const { clock, scope, logger, life } = host;
  const storage = new ClientStorage(slowStore(options.store, life, options.random, options.conditions), clock);
  const server = assembleOn(storage, host, options.address);
  scope.run('start', async (signal) => {
    await untilDone(host, signal, async () => {
      await server.watchCache.start(scope, () => server.customKinds.start(scope));
      await server.customKinds.settled();
    });
    await untilDone(host, signal, () =>
      bootstrap(server, {
        serviceRange: SERVICE_RANGE,
        securePort: SECURE_PORT,
        clientAuthority: 'PEM',
        frontProxy: undefined,
        authorizationModes: AUTHORIZATION_MODES,
      }),
    );
    logger.info({ revision: server.watchCache.revision }, 'ready');
    const { address } = options;
    runBackground(server, host, { storage, address, port: SECURE_PORT, compactEveryMs: COMPACT_EVERY_MS });
    options.onReady(server.handle);
  });
}

async function untilDone(
  { clock, logger }: SimulatedHost,
  signal: AbortSignal,
  work: () => Promise<void>,
): Promise<void> {
  for (;;) {
    try {
      await work();
      return;
    } catch (error) {
      logger.warn({ err: error }, 'cannot start yet');
      if (!(await pause(clock, RETRY_MS, signal))) throw error;
    }
  }
}

function assembleOn(storage: ClientStorage, host: SimulatedHost, address: string): Apiserver {
  const { clock, random, logger, metrics } = host;
  return assemble({
    storage,
    clock,
    random,
    logger,
    metrics,
    health: new Health(),
    tokens: {
      keys: pemTokenKeys(privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(), [
        publicKey.export({ type: 'spki', format: 'pem' }).toString(),
      ]),
      issuers: [ISSUER],
      audiences: [ISSUER],
      extendExpiration: true,
      expirationSecondsMax: 0,
    },
    jwksUri: undefined,
    bootstrapTokenAuth: false,
    tokenFile: new Map(),
    kubelets: undefined,
    podsByKubelet: false,
    proxyCredentials: undefined,
    healthUrls: {},
    serviceRange: SERVICE_RANGE,
    nodePortRange: '30000-32767',
    authorizationModes: AUTHORIZATION_MODES,
    tolerations: { notReady: TOLERATION_SECONDS, unreachable: TOLERATION_SECONDS },
    admission: { enable: [], disable: [], configuration: defaultConfiguration },
    eventTtlSeconds: 3600,
    priorityAndFairness: true,
    inflight: { readOnly: 400, mutating: 200 },
    serverAddress: `${address}:${SECURE_PORT}`,
    platform: {
      ...nodePlatform({}),
      name: 'linux/amd64',
      nodeVersion: 'v24',
      defer: (fn) => void clock.setTimer(0, fn),
    },
  });
}
