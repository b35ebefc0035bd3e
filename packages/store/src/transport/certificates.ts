// Reads the certificates of one side of a member, that of clients or that of peers.
// Upstream: etcd, client/pkg/transport/listener.go, and ClientSelfCert in server/embed/config.go.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Host, newPrivateKey, parseFile, readEtcdBundle, selfSignedPair, writeAtomically } from '@wherry/daemon';
import { readKeyPair } from './key-pair.ts';
import type { TlsFiles } from './listen.ts';

export interface TlsFlags {
  readonly ca: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  /** A CA requires client certificates too. */
  readonly requiresCertificate: boolean;
  /** With --auto-tls, this says where a self-signed pair is kept, and the hosts that it names. */
  readonly automatic: { readonly folder: string; readonly hosts: readonly string[] } | undefined;
  readonly policy: NonNullable<TlsFiles['policy']>;
}

/** @returns undefined if the side has no certificate */
export async function readCertificates(flags: TlsFlags, host: Host): Promise<TlsFiles | undefined> {
  const { ca, cert, key, automatic, policy } = flags;
  if (!cert && !key) {
    if (automatic === undefined) {
      return undefined;
    }
    // As in etcd, the CA and --client-cert-auth then have no effect.
    return { ...readKeyPair(await selfSigned(automatic, host)), ca: '', isOpen: true, isSelfSigned: true, policy };
  }
  if (!cert || !key) {
    throw new Error(`KeyFile and CertFile must both be present[key: ${key ?? ''}, cert: ${cert ?? ''}]`);
  }
  const bundle = ca ? parseFile(ca, readEtcdBundle) : '';
  return { ...readKeyPair({ cert, key }), ca: bundle, isOpen: !ca && !flags.requiresCertificate, policy };
}

type Paths = NonNullable<TlsFiles['paths']>;

async function selfSigned({ folder, hosts }: NonNullable<TlsFlags['automatic']>, host: Host): Promise<Paths> {
  const paths = { cert: join(folder, 'cert.pem'), key: join(folder, 'key.pem') };
  if (existsSync(paths.cert) && existsSync(paths.key)) {
    return paths;
  }
  host.logger.warn({ path: paths.cert }, 'automatically generate certificates');
  // etcd makes an ECDSA key.
  const { cert, key } = selfSignedPair(hosts, host.clock.now(), host.random, newPrivateKey());
  await writeAtomically(paths.key, key);
  await writeAtomically(paths.cert, cert);
  return paths;
}
