import { join } from 'node:path';
import { type AuthorityName, authorities, type CertificateSpec } from './certificate-specs.ts';
import { checkCertificate, type Pair, RENEW_BEFORE_EXPIRY_MS } from './check-certificate.ts';
import { readIfExists, readPair, writeAtomically, writePair } from './files.ts';
import { type Issuer, issue, loadIssuer, newSigningKeys } from './issue.ts';
import { applyRotationPhase } from './rotation.ts';

export interface IssuedCertificate {
  readonly name: string;
  readonly reason: string;
}

/**
 * Issues the certificates that are missing or no longer match their spec, in a folder laid out like kubeadm's
 * `/etc/kubernetes/pki`. An unusable CA is an error and is never replaced, because everything it signed would stop
 * being trusted.
 * @returns what was issued, and why
 */
export async function ensureTree(
  folder: string,
  specs: readonly CertificateSpec[],
  nowMs: number,
): Promise<readonly IssuedCertificate[]> {
  // A CA that is being rotated may be used until it expires.
  const marginMs = (await applyRotationPhase(folder)) ? 0 : RENEW_BEFORE_EXPIRY_MS;
  const issued: IssuedCertificate[] = [];
  // The RSA key takes longer than all certificates, and is generated on another thread.
  await Promise.all([ensureCertificates(folder, specs, nowMs, marginMs, issued), ensureSigningKeys(folder, issued)]);
  return issued;
}

async function ensureCertificates(
  folder: string,
  specs: readonly CertificateSpec[],
  nowMs: number,
  marginMs: number,
  issued: IssuedCertificate[],
): Promise<void> {
  const issuers = new Map<AuthorityName, Pair>();
  await Promise.all(
    authorities.map(async (spec) => {
      const name = spec.name as AuthorityName;
      const found = await readPair(folder, name);
      const check = checkCertificate(spec, found, undefined, nowMs, marginMs);
      if (!check.fits && found !== undefined)
        throw new Error(`Cannot use ${join(folder, name)}.crt: ${check.reason} (see docs/certificates.md)`);
      const pair = found ?? issue(spec, undefined, nowMs);
      issuers.set(name, pair);
      if (check.fits) return;
      await writePair(folder, name, pair);
      issued.push({ name, reason: check.reason });
    }),
  );
  const loaded = new Map<Pair, Issuer>();
  await Promise.all(
    specs.map(async (spec) => {
      const issuer = spec.signedBy === 'itself' ? undefined : issuers.get(spec.signedBy);
      if (issuer === undefined)
        throw new Error(`Cannot make certificate ${spec.name}: authority ${spec.signedBy} is unknown`);
      const check = checkCertificate(spec, await readPair(folder, spec.name), issuer.cert, nowMs);
      if (check.fits) return;
      const signer = loaded.get(issuer) ?? loadIssuer(issuer);
      loaded.set(issuer, signer);
      await writePair(folder, spec.name, issue(spec, signer, nowMs));
      issued.push({ name: spec.name, reason: check.reason });
    }),
  );
}

async function ensureSigningKeys(folder: string, issued: IssuedCertificate[]): Promise<void> {
  const [key, pub] = await Promise.all([readIfExists(join(folder, 'sa.key')), readIfExists(join(folder, 'sa.pub'))]);
  if (key !== undefined && pub !== undefined) return;
  if (key !== undefined || pub !== undefined)
    throw new Error(`Cannot use ${join(folder, 'sa.key')}: only one of sa.key and sa.pub is there`);
  const keys = await newSigningKeys();
  await writeAtomically(join(folder, 'sa.key'), keys.key, 0o600);
  await writeAtomically(join(folder, 'sa.pub'), keys.pub, 0o644);
  issued.push({ name: 'sa', reason: 'missing' });
}
