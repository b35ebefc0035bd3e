import { X509Certificate } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type AuthorityName, authorities, type CertificateSpec } from './certificate-specs.ts';
import { readPair, writePair } from './files.ts';
import { issue, loadIssuer } from './issue.ts';

export interface CertificateInfo {
  /** Path below `pki/`, without `.crt`. */
  readonly name: string;
  readonly endsAtMs: number;
  /** Undefined for a CA, and for a certificate that none of the cluster's CAs signed. */
  readonly signedBy: AuthorityName | undefined;
}

const purposes = { '1.3.6.1.5.5.7.3.1': 'server', '1.3.6.1.5.5.7.3.2': 'client' } as const;

/** Lists all certificates in a folder with kubeadm's `pki` layout, sorted by name. */
export async function listTree(folder: string): Promise<readonly CertificateInfo[]> {
  const files = (await readdir(folder, { recursive: true })).filter((file) => file.endsWith('.crt')).sort();
  const signers = await readAuthorities(folder);
  return Promise.all(
    files.map(async (file) => {
      const name = file.slice(0, -'.crt'.length);
      const certificate = new X509Certificate((await readPair(folder, name))?.cert ?? '');
      return { name, endsAtMs: Date.parse(certificate.validTo), signedBy: findSigner(certificate, signers) };
    }),
  );
}

/**
 * Reissues a certificate with a new key and the same subject, SANs, usages and CA, as `kubeadm certs renew` does.
 * @param validityMs counted from now
 * @throws Error for a CA, or a certificate that none of the cluster's CAs signed
 */
export async function renew(folder: string, name: string, validityMs: number, nowMs: number): Promise<void> {
  const pair = await readPair(folder, name);
  if (pair === undefined) throw new Error(`There is no certificate ${join(folder, name)}.crt`);
  const certificate = new X509Certificate(pair.cert);
  const signedBy = findSigner(certificate, await readAuthorities(folder));
  const signer = signedBy === undefined ? undefined : await readPair(folder, signedBy);
  if (signedBy === undefined || signer === undefined) {
    throw new Error(
      `Cannot renew ${join(folder, name)}.crt: it is an authority, or its authority is not in this folder`,
    );
  }
  const spec = specFromCertificate(name, certificate, signedBy);
  await writePair(folder, name, issue(spec, loadIssuer(signer), nowMs, validityMs));
}

async function readAuthorities(folder: string): Promise<ReadonlyMap<AuthorityName, X509Certificate>> {
  const found = new Map<AuthorityName, X509Certificate>();
  for (const { name } of authorities) {
    const pair = await readPair(folder, name);
    if (pair !== undefined) found.set(name as AuthorityName, new X509Certificate(pair.cert));
  }
  return found;
}

function findSigner(
  certificate: X509Certificate,
  signers: ReadonlyMap<AuthorityName, X509Certificate>,
): AuthorityName | undefined {
  for (const [name, authority] of signers) {
    if (certificate.issuer !== authority.subject || certificate.subject === authority.subject) continue;
    if (certificate.verify(authority.publicKey)) return name;
  }
  return undefined;
}

function specFromCertificate(name: string, certificate: X509Certificate, signedBy: AuthorityName): CertificateSpec {
  const subject = (key: string) =>
    certificate.subject.split('\n').flatMap((line) => (line.startsWith(`${key}=`) ? [line.slice(key.length + 1)] : []));
  const names = (kind: string) =>
    (certificate.subjectAltName ?? '')
      .split(', ')
      .flatMap((text) => (text.startsWith(`${kind}:`) ? [text.slice(kind.length + 1)] : []));
  return {
    name,
    signedBy,
    commonName: subject('CN')[0] ?? '',
    organizations: subject('O'),
    usages: (certificate.keyUsage ?? []).flatMap((oid) => purposes[oid as keyof typeof purposes] ?? []),
    dnsNames: names('DNS'),
    ipAddresses: names('IP Address'),
  };
}
