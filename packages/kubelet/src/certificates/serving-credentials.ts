// The serving certificate of the kubelet's port: given as files, signed by the cluster, or self-signed.
// Upstream: pkg/kubelet/certificate/kubelet.go, NewKubeletServerCertificateManager.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiClient } from '@wherry/client';
import {
  type Clock,
  type Logger,
  type Metrics,
  newPrivateKey,
  openKeyPair,
  type Random,
  renameDurably,
  type Scope,
  selfSignedPair,
  writeAtomically,
} from '@wherry/daemon';
import { explaining, parseCertificates } from '@wherry/formats';
import { CertificateManager, type CertificateManagerOptions } from './certificate-manager.ts';
import { certificateMetrics } from './certificate-metrics.ts';
import { CertificateStore } from './certificate-store.ts';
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
  /** Files of --tls-cert-file and --tls-private-key-file. They are not read if the certificate is rotated. */
  readonly given: { readonly cert: string | undefined; readonly key: string | undefined } | undefined;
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

/** With only one of the two files upstream's kubelet runs its pods, and every handshake on its port fails. */
const NO_CERTIFICATE: ServingCredentials = { pair: { cert: '', key: '' }, follow: () => undefined };

export async function servingCredentials(options: ServingCredentialsOptions): Promise<ServingCredentials> {
  const { given, client, clock, random, logger, scope } = options;
  const metrics = certificateMetrics('server', options.metrics, clock);
  if (given !== undefined && !options.rotate) {
    const { cert, key } = given;
    return cert === undefined || key === undefined ? NO_CERTIFICATE : fromFiles({ cert, key }, options, metrics.use);
  }
  // The certificate has only IP addresses: the cluster approves no DNS names, and the API server dials by address.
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
function fromFiles(
  files: PairFiles,
  options: ServingCredentialsOptions,
  onUse?: (pair: ParsedKeyPair) => void,
): ServingCredentials {
  const pair = explaining('unable to set up dynamic certificate manager for kubelet server cert files', () =>
    openKeyPair('kubelet-server-cert-files', files.cert, files.key),
  );
  onUse?.(readPair(pair.initial));
  return {
    pair: pair.initial,
    follow(onChange) {
      pair.follow((next) => {
        onChange(next);
        onUse?.(readPair(next));
      }, options);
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
  // While the draft exists the pair may be incomplete, since a kubelet was killed as it wrote the two files.
  const draftPath = `${certPath}.new`;
  const found = existsSync(draftPath) ? undefined : storedPair(options);
  if (found !== undefined) {
    const { notAfterMs, ipAddresses } = found.info;
    const fits = notAfterMs > clock.now() && template.ipAddresses.every((address) => ipAddresses.includes(address));
    if (fits || !parseCertificates(found.cert)[0].isSelfIssued) {
      return found;
    }
  }
  // The certificate that the cluster will sign has an ECDSA key, so the one that serves until then suits the same suites.
  const key = options.rotate ? newPrivateKey() : undefined;
  const pair = selfSignedPair([options.nodeName, ...template.ipAddresses], clock.now(), random, key);
  await writeAtomically(draftPath, pair.cert, 0o644);
  await writeAtomically(keyPath, pair.key);
  await renameDurably(draftPath, certPath);
  return pair;
}

/**
 * @returns undefined if a new pair is to be made
 * @throws Error for damaged files, where upstream's kubelet exits
 */
function storedPair(options: ServingCredentialsOptions): ParsedKeyPair | undefined {
  const files = defaultFiles(options);
  const missing = [files.cert, files.key].filter((path) => !existsSync(path));
  if (missing.length === 2) {
    return undefined;
  }
  try {
    if (missing.length === 1) {
      throw new Error(`error reading ${missing}, certificate and key must be supplied as a pair`);
    }
    return readPair(fromFiles(files, options).pair);
  } catch (error) {
    // With rotation upstream's kubelet does not read these files.
    if (!options.rotate) {
      throw error;
    }
    options.logger.warn({ err: error }, 'replacing the damaged serving certificate with a self-signed one');
    return undefined;
  }
}
