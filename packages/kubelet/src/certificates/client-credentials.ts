// The kubelet's client certificate: read from its kubeconfig, or requested with a bootstrap token (TLS bootstrapping).
// Upstream: pkg/kubelet/certificate/bootstrap/bootstrap.go, LoadClientCert.

import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import {
  ApiClient,
  countedTransport,
  createClient,
  daemonTransport,
  decodeKubeconfig,
  followConnection,
  readConnection,
  type ServerConnection,
  SwitchingTransport,
  selectContext,
  type Transport,
  undiciTransport,
} from '@wherry/client';
import {
  type Clock,
  type FaultInjector,
  inGoWording,
  type Logger,
  type Metrics,
  type Mitigated,
  makeFolders,
  type Random,
  readBytes,
  type Scope,
  writeAtomically,
} from '@wherry/daemon';
import { type Certificate, describeError, explaining, parseCertificates, rfc3339 } from '@wherry/formats';
import { dump } from 'js-yaml';
import { CertificateManager, type CertificateManagerOptions } from './certificate-manager.ts';
import { type CertificateMetrics, certificateMetrics } from './certificate-metrics.ts';
import { CertificateStore } from './certificate-store.ts';
import { heldTransport } from './held-transport.ts';
import { type ParsedKeyPair, readPair } from './key-pair.ts';
import { nodeTemplate } from './plan/rotation.ts';

export interface ClientCredentialsOptions extends Mitigated {
  readonly nodeName: string;
  readonly kubeconfig: string;
  readonly bootstrapKubeconfig: string | undefined;
  readonly certificateDirectory: string;
  readonly rotate: boolean;
  readonly onLockedOut?: CertificateManagerOptions['onLockedOut'];
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
  readonly faults?: FaultInjector | undefined;
}

export interface ApiConnection {
  readonly client: ApiClient;
  readonly closeIdleConnections: () => void;
  /** Resolves when the kubeconfig has been written. Absent if the node had credentials already. */
  readonly bootstrapped?: Promise<void>;
}

/** The API server also uses it as the default field manager. */
const USER_AGENT = 'kubelet';
const USAGES = ['digital signature', 'client auth'];
const SIGNER = 'kubernetes.io/kube-apiserver-client-kubelet';

/**
 * Returns an API client whose certificate is rotated while in use. Without a valid certificate it requests one with the
 * bootstrap kubeconfig, and then writes the kubeconfig. That happens in the background, since the API server may be one
 * of this node's static pods. The client's requests wait meanwhile.
 * @throws when there is neither a usable kubeconfig nor a bootstrap kubeconfig
 */
export async function connectToApi(options: ClientCredentialsOptions): Promise<ApiConnection> {
  const { kubeconfig, clock, scope, logger, rotate, faults } = options;
  const store = new CertificateStore(options.certificateDirectory, 'kubelet-client', clock);
  const found = await initialCredentials(options, store);
  const metrics = certificateMetrics('client', options.metrics, clock);
  metrics.use(found.pair);
  if (found.kind === 'ready' && !rotate) {
    return connectionOn(undiciTransport({ ...found.connection, faults }), found.connection.server, options);
  }
  const { connection, pair } = found;
  // As upstream, rotation begins by storing the kubeconfig's certificate and requesting another. kubeadm looks for the
  // stored one, and then refers to it in the kubeconfig.
  const isFirst = pair !== undefined && !existsSync(store.path);
  if (isFirst) {
    await store.update(pair);
  }
  const transport = new SwitchingTransport({ ...connection, faults }, clock);
  const manager = newCertificateManager(options, store, found, metrics, (next) =>
    transport.use({ ...withPair(connection, next), faults }),
  );
  const hasCertificate = Promise.withResolvers<void>();
  scope.run('client certificate', async (signal) => {
    if (found.kind === 'bootstrap') {
      logger.info({ server: connection.server }, 'requesting a client certificate with the bootstrap kubeconfig');
      await manager.obtain(signal);
      if (signal.aborted) {
        return;
      }
      await writeKubeconfig(kubeconfig, connection, store.path);
      hasCertificate.resolve();
    }
    if (isFirst) {
      await manager.obtain(signal);
    }
    if (rotate) {
      await manager.run(signal);
    }
  });
  if (found.kind === 'ready') {
    return connectionOn(transport, connection.server, options);
  }
  const held = heldTransport(transport, hasCertificate.promise, scope.signal);
  return { ...connectionOn(held, connection.server, options), bootstrapped: hasCertificate.promise };
}

function connectionOn(transport: Transport, server: string, options: ClientCredentialsOptions): ApiConnection {
  const { clock, metrics, scope } = options;
  const counted = countedTransport(transport, server, metrics, clock);
  const client = new ApiClient(daemonTransport(counted, options));
  scope.onClose(() => client.close());
  return { client, closeIdleConnections: () => transport.closeIdleConnections?.() };
}

type InitialCredentials =
  | { readonly kind: 'ready'; readonly connection: ServerConnection; readonly pair: ParsedKeyPair | undefined }
  /** The node has no certificate yet: `connection` comes from the bootstrap kubeconfig. */
  | { readonly kind: 'bootstrap'; readonly connection: ServerConnection; readonly pair: undefined };

async function initialCredentials(
  options: ClientCredentialsOptions,
  store: CertificateStore,
): Promise<InitialCredentials> {
  const { kubeconfig, bootstrapKubeconfig, logger } = options;
  if (bootstrapKubeconfig === undefined) {
    return ownCredentials(options, store);
  }
  const problem = problemOfKubeconfig(options);
  if (problem === undefined) {
    return ownCredentials(options, store);
  }
  if (existsSync(kubeconfig)) {
    logger.warn({ err: inGoWording(problem) }, 'Unhandled Error');
  }
  try {
    // Upstream's well-known error for a missing file is that of stat.
    await stat(bootstrapKubeconfig);
    return { kind: 'bootstrap', connection: kubeletConnection(bootstrapKubeconfig, logger), pair: undefined };
  } catch (cause) {
    // The error names only the bootstrap kubeconfig, which is removed once a node has joined.
    if (!existsSync(kubeconfig)) {
      logger.warn({ kubeconfig }, 'the kubeconfig does not exist');
    }
    throw new Error('failed to run Kubelet: unable to load bootstrap kubeconfig', { cause });
  }
}

/**
 * Why a kubelet that can bootstrap does not use its kubeconfig. Upstream: isClientConfigStillValid.
 * @returns undefined if it does
 */
function problemOfKubeconfig({ kubeconfig, clock }: ClientCredentialsOptions): string | undefined {
  const failure = `unable to read existing bootstrap client config from ${kubeconfig}`;
  try {
    // Upstream judges the kubeconfig's certificate, even if a valid one is stored.
    const notAfterMs = namedCertificate(kubeconfig)?.notAfterMs ?? Number.POSITIVE_INFINITY;
    if (notAfterMs > clock.now()) {
      return undefined;
    }
    return `part of the existing bootstrap client certificate in ${kubeconfig} is expired: ${rfc3339(notAfterMs)}`;
  } catch (error) {
    return `${failure}: ${describeError(error)}`;
  }
}

/** @throws Error that names the certificate's file */
function namedCertificate(kubeconfig: string): Certificate | undefined {
  const { cert } = readConnection(kubeconfig);
  if (cert === undefined) {
    return undefined;
  }
  const { user } = selectContext(decodeKubeconfig(readBytes(kubeconfig), () => undefined));
  const failure = `unable to load TLS certificates from ${user['client-certificate'] || 'client-certificate-data'}`;
  return explaining(failure, () => parseCertificates(cert)[0]);
}

/** A rotated certificate takes precedence over the one in the kubeconfig. */
async function ownCredentials(options: ClientCredentialsOptions, store: CertificateStore): Promise<InitialCredentials> {
  const { kubeconfig, rotate, clock } = options;
  if (!rotate) {
    const connection = { ...followConnection(kubeconfig, options), userAgent: USER_AGENT };
    const { cert, key } = connection;
    return { kind: 'ready', connection, pair: cert && key ? readPair({ cert, key }) : undefined };
  }
  const connection = kubeletConnection(kubeconfig, options.logger);
  const { cert, key } = connection;
  const renewed = await store.current();
  if (renewed !== undefined && renewed.info.notAfterMs > clock.now()) {
    return { kind: 'ready', connection: withPair(connection, renewed), pair: renewed };
  }
  if (cert === undefined || key === undefined) {
    return { kind: 'ready', connection, pair: undefined };
  }
  const named = explaining(`the client certificate of ${kubeconfig}`, () => readPair({ cert, key }));
  return { kind: 'ready', connection: withPair(connection, named), pair: named };
}

function newCertificateManager(
  options: ClientCredentialsOptions,
  store: CertificateStore,
  found: InitialCredentials,
  metrics: CertificateMetrics,
  onChange: (pair: ParsedKeyPair) => void,
): CertificateManager {
  const { nodeName, clock, random, logger } = options;
  const template = nodeTemplate(nodeName, []);
  /**
   * Uses the current certificate, or the bootstrap token if there is no valid one. As upstream, that is the token of the
   * kubelet's start, so a new one takes a restart.
   */
  const connectionFor = (current: ParsedKeyPair | undefined): ServerConnection =>
    current === undefined ? found.connection : withPair(found.connection, current);
  const withClient: CertificateManagerOptions['withClient'] = async (current, work) => {
    const client = createClient({ ...connectionFor(current), faults: options.faults });
    return work(client).finally(() => client.close());
  };
  const request = {
    name: 'client',
    template,
    signerName: SIGNER,
    usages: USAGES,
    metrics,
    onLockedOut: options.onLockedOut,
  };
  return new CertificateManager({ ...request, store, withClient, onChange, clock, random, logger }, found.pair);
}

function kubeletConnection(path: string, logger?: Logger): ServerConnection {
  return { ...readConnection(path, logger), userAgent: USER_AGENT };
}

/** The certificate replaces a token. */
function withPair({ token: _, ...connection }: ServerConnection, pair: ParsedKeyPair): ServerConnection {
  return { ...connection, cert: pair.cert, key: pair.key };
}

/** The kubeconfig refers to the symlink of the current certificate, so it stays valid after a rotation. */
async function writeKubeconfig(path: string, connection: ServerConnection, pemPath: string): Promise<void> {
  const { server, ca, tlsServerName, insecureSkipTlsVerify } = connection;
  const pem = resolve(pemPath);
  const cluster = {
    server,
    ...(ca === undefined ? {} : { 'certificate-authority-data': Buffer.from(ca).toString('base64') }),
    ...(tlsServerName === undefined ? {} : { 'tls-server-name': tlsServerName }),
    ...(insecureSkipTlsVerify === true ? { 'insecure-skip-tls-verify': true } : {}),
  };
  const text = dump({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'default-cluster', cluster }],
    contexts: [
      { name: 'default-context', context: { cluster: 'default-cluster', namespace: 'default', user: 'default-auth' } },
    ],
    'current-context': 'default-context',
    users: [{ name: 'default-auth', user: { 'client-certificate': pem, 'client-key': pem } }],
  });
  await makeFolders(dirname(resolve(path)), 0o700);
  await writeAtomically(path, text);
}
