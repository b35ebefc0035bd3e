// The serving certificate of the kubelet's port: given as files, signed by the cluster, or self-signed.
// Upstream: pkg/kubelet/certificate/kubelet.go, NewKubeletServerCertificateManager.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiClient } from '@wherry/client';
import {
  type Clock,
  followFiles,
  type Logger,
  type Metrics,
  type Random,
  type Scope,
  writeAtomically,
} from '@wherry/daemon';
import { parseKeyPair } from '@wherry/formats';
import { CertificateManager, type CertificateManagerOptions } from './certificate-manager.ts';
import { certificateMetrics } from './certificate-metrics.ts';
import { CertificateStore } from './certificate-store.ts';
import { newSelfSigned } from './generate.ts';
import { type Pair, type ParsedKeyPair, readPair } from './key-pair.ts';
import { type CertificateTemplate, nodeTemplate } from './plan/rotation.ts';

/** The paths of a certificate and its key. */
interface PairFiles {
  readonly cert: string;
  readonly key: string;
}

export interface ServingCredentialsOptions {
  readonly nodeName: string;
  readonly nodeIps: readonly string[];
  readonly certificateDirectory: string;
  /** Files of --tls-cert-file and --tls-private-key-file. */
  readonly given: PairFiles | undefined;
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
  /** Starts the rotation, or follows the files. Call it once the server can accept a new certificate. */
  follow(onChange: (pair: Pair) => void): void;
}

const USAGES = ['digital signature', 'server auth'];
const SIGNER = 'kubernetes.io/kubelet-serving';

export async function servingCredentials(options: ServingCredentialsOptions): Promise<ServingCredentials> {
  const { given, client, clock, random, logger, scope } = options;
  const metrics = certificateMetrics('server', options.metrics, clock);
  if (given !== undefined) return fromFiles(given, options, metrics.use);
  // Only IP addresses: the cluster does not approve DNS names, and the API server dials nodes by address.
  const template = nodeTemplate(options.nodeName, options.nodeIps);
  if (!options.rotate) {
    await selfSigned(options, template);
    return fromFiles(defaultFiles(options), options);
  }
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

/** Upstream: NewKubeletServerCertificateDynamicFileManager. */
async function fromFiles(
  files: PairFiles,
  options: ServingCredentialsOptions,
  onUse?: (pair: ParsedKeyPair) => void,
): Promise<ServingCredentials> {
  const paths = [files.cert, files.key];
  const texts = await Promise.all(paths.map((path) => readFile(path, 'utf8')));
  const use = ([cert = '', key = '']: readonly string[]): Pair => {
    const parsed = readPair({ cert, key });
    onUse?.(parsed);
    return { cert, key };
  };
  return {
    pair: use(texts),
    follow(onChange) {
      const apply = (changed: readonly string[]): void => onChange(use(changed));
      followFiles({ purpose: 'kubelet-server-cert-files', paths, texts, apply }, options);
    },
  };
}

function defaultFiles({ certificateDirectory }: ServingCredentialsOptions): PairFiles {
  return { cert: join(certificateDirectory, 'kubelet.crt'), key: join(certificateDirectory, 'kubelet.key') };
}

/**
 * Stored under upstream's file names, so clients that pinned the certificate still accept it after a restart. A
 * certificate that a CA has signed was put there by an administrator, and is never replaced.
 */
async function selfSigned(options: ServingCredentialsOptions, template: CertificateTemplate): Promise<Pair> {
  const { clock, random } = options;
  const { cert: certPath, key: keyPath } = defaultFiles(options);
  const found = await readIfUsable(certPath, keyPath);
  if (found !== undefined) {
    const { notAfterMs, ipAddresses } = found.info;
    const fits = notAfterMs > clock.now() && template.ipAddresses.every((address) => ipAddresses.includes(address));
    if (fits || !parseKeyPair(found.cert, found.key).certificate.isSelfIssued) return found;
  }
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
