// The serving certificate of the kubelet's port: given as files, signed by the cluster, or self-signed.
// Upstream: pkg/kubelet/certificate/kubelet.go, NewKubeletServerCertificateManager.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiClient } from '@wherry/client';
import { type Clock, type Logger, type Metrics, type Random, type Scope, writeAtomically } from '@wherry/daemon';
import { CertificateManager, type CertificateManagerOptions } from './certificate-manager.ts';
import { certificateMetrics } from './certificate-metrics.ts';
import { CertificateStore } from './certificate-store.ts';
import { newSelfSigned } from './generate.ts';
import { type Pair, type ParsedKeyPair, readPair } from './key-pair.ts';
import { type CertificateTemplate, nodeTemplate } from './plan/rotation.ts';

export interface ServingCredentialsOptions {
  readonly nodeName: string;
  readonly nodeIps: readonly string[];
  readonly certificateDirectory: string;
  /** Files of --tls-cert-file and --tls-private-key-file. */
  readonly given: { readonly cert: string; readonly key: string } | undefined;
  readonly rotate: boolean;
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
}

/** The current serving certificate, and a way to subscribe to rotations. */
export interface ServingCredentials {
  readonly pair: Pair;
  /** Starts the rotation. Call it once the server can accept a new certificate. */
  follow(onChange: (pair: Pair) => void): void;
}

const USAGES = ['digital signature', 'server auth'];
const SIGNER = 'kubernetes.io/kubelet-serving';

export async function servingCredentials(options: ServingCredentialsOptions): Promise<ServingCredentials> {
  const { given, client, clock, random, logger, scope } = options;
  const metrics = certificateMetrics('server', options.metrics, clock);
  if (given !== undefined) {
    const [cert, key] = await Promise.all([readFile(given.cert, 'utf8'), readFile(given.key, 'utf8')]);
    metrics.use(readPair({ cert, key }));
    return { pair: { cert, key }, follow: () => undefined };
  }
  // Only IP addresses: the cluster does not approve DNS names, and the API server dials nodes by address.
  const template = nodeTemplate(options.nodeName, options.nodeIps);
  if (!options.rotate) return { pair: await selfSigned(options, template), follow: () => undefined };
  const store = new CertificateStore(options.certificateDirectory, 'kubelet-server', clock);
  const stored = await store.current();
  const current = stored !== undefined && stored.info.notAfterMs > clock.now() ? stored : undefined;
  metrics.use(current);
  const follow = (onChange: (pair: Pair) => void): void => {
    const request = { name: 'server', template, signerName: SIGNER, usages: USAGES, metrics };
    const withClient: CertificateManagerOptions['withClient'] = (_, work) => work(client);
    const manager = new CertificateManager({ ...request, store, withClient, onChange, clock, random, logger }, current);
    scope.run('serving certificate', (signal) => manager.run(signal));
  };
  return { pair: current ?? (await selfSigned(options, template)), follow };
}

/** Stored under upstream's file names, so clients that pinned the certificate still accept it after a restart. */
async function selfSigned(options: ServingCredentialsOptions, template: CertificateTemplate): Promise<Pair> {
  const { certificateDirectory, clock, random } = options;
  const certPath = join(certificateDirectory, 'kubelet.crt');
  const keyPath = join(certificateDirectory, 'kubelet.key');
  const found = await readIfUsable(certPath, keyPath);
  const fits =
    found !== undefined &&
    found.info.notAfterMs > clock.now() &&
    template.ipAddresses.every((address) => found.info.ipAddresses.includes(address));
  if (fits) return found;
  const pair = newSelfSigned(template, clock.now(), random);
  await writeAtomically(keyPath, pair.key);
  await writeAtomically(certPath, pair.cert, 0o644);
  return pair;
}

async function readIfUsable(certPath: string, keyPath: string): Promise<ParsedKeyPair | undefined> {
  try {
    return readPair({ cert: await readFile(certPath, 'utf8'), key: await readFile(keyPath, 'utf8') });
  } catch {
    // The files are missing or damaged. No CA vouches for this certificate, so a new one is just as good.
    return undefined;
  }
}
