import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { type Certificate, extendedUsageIds, messageOf, parseCertificates } from '@wherry/formats';
import { type AuthorityName, authorities, type CertificateSpec } from './certificate-specs.ts';
import { isSignedBy, type Pair } from './check-certificate.ts';
import { readPair, writePair } from './files.ts';
import { issue, loadIssuer } from './issue.ts';

export interface CertificateInfo {
  /** Path below `pki/`, without `.crt`. */
  readonly name: string;
  readonly endsAtMs: number;
  /** Undefined for a CA, and for a certificate that none of the cluster's CAs signed. */
  readonly signedBy: AuthorityName | undefined;
}

const purposes = ['server', 'client'] as const;

/** Lists all certificates in a folder with kubeadm's `pki` layout, sorted by name. */
export async function listTree(folder: string): Promise<readonly CertificateInfo[]> {
  const names = await certificateNames(folder);
  const read = async (name: string) => [name, await readPair(folder, name)] as const;
  return describeTree(folder, new Map(await Promise.all(names.map(read))));
}

/** `listTree` for the certificates of a folder that have been read already, by their names. */
export function describeTree(
  folder: string,
  pairs: ReadonlyMap<string, Pick<Pair, 'cert'> | undefined>,
): readonly CertificateInfo[] {
  const all = [...pairs].map(([name, pair]) => [name, certificateIn(folder, name, pair)] as const);
  const own = all.filter(([name]) => authorities.some((authority) => authority.name === name));
  const signers = new Map(own as (readonly [AuthorityName, Certificate])[]);
  return all.map(([name, certificate]) => ({
    name,
    endsAtMs: certificate.notAfterMs,
    signedBy: findSigner(certificate, signers),
  }));
}

/** The names of `listTree`, without reading the files. Hidden files, such as the `._ca.crt` of macOS, are none. */
export async function certificateNames(folder: string): Promise<readonly string[]> {
  const entries = existsSync(folder) ? await readdir(folder, { recursive: true, withFileTypes: true }) : [];
  const files = entries
    .filter((entry) => !entry.isDirectory() && entry.name.endsWith('.crt'))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    .filter((file) => !/(^|\/)\./.test(file));
  return files.sort().map((file) => file.slice(0, -'.crt'.length));
}

/**
 * Reissues a certificate with a new key and the same subject, SANs, usages and CA, as `kubeadm certs renew` does.
 * @param validityMs counted from now
 * @throws Error for a CA, or a certificate that none of the cluster's CAs signed
 */
export async function renew(folder: string, name: string, validityMs: number, nowMs: number): Promise<void> {
  const pair = await readPair(folder, name);
  if (pair === undefined) {
    throw new Error(`There is no certificate ${join(folder, name)}.crt`);
  }
  const certificate = certificateIn(folder, name, pair);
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

/** @throws Error that names the file */
function certificateIn(folder: string, name: string, pair: Pick<Pair, 'cert'> | undefined): Certificate {
  try {
    return parseCertificates(pair?.cert ?? '')[0];
  } catch (cause) {
    throw new Error(`Cannot read ${join(folder, name)}.crt: ${messageOf(cause)}`, { cause });
  }
}

async function readAuthorities(folder: string): Promise<ReadonlyMap<AuthorityName, Certificate>> {
  const found = new Map<AuthorityName, Certificate>();
  for (const { name } of authorities) {
    const pair = await readPair(folder, name);
    if (pair !== undefined) {
      found.set(name as AuthorityName, certificateIn(folder, name, pair));
    }
  }
  return found;
}

function findSigner(
  certificate: Certificate,
  signers: ReadonlyMap<AuthorityName, Certificate>,
): AuthorityName | undefined {
  if (certificate.isSelfIssued) {
    return undefined;
  }
  for (const [name, authority] of signers) {
    if (isSignedBy(certificate, authority)) {
      return name;
    }
  }
  return undefined;
}

function specFromCertificate(name: string, certificate: Certificate, signedBy: AuthorityName): CertificateSpec {
  const usages = purposes.filter((purpose) =>
    certificate.extendedUsages.includes(extendedUsageIds[`${purpose} auth`] ?? ''),
  );
  return { name, signedBy, usages, ...certificate.subject, ...certificate.names };
}
