import { createPublicKey } from 'node:crypto';
import { join } from 'node:path';
import { allSettledOrThrow, keepCopy, loadPrivateKey, writeAtomically } from '@wherry/daemon';
import { parseCertificates } from '@wherry/formats';
import { type AuthorityName, authorities, type CertificateSpec } from './certificate-specs.ts';
import { checkCertificate, type Pair, RENEW_BEFORE_EXPIRY_MS } from './check-certificate.ts';
import { readIfExists, readPair, writePair } from './files.ts';
import { type Issuer, issue, loadIssuer, newSigningKeys } from './issue.ts';
import { applyRotationPhase } from './rotation.ts';

export interface IssuedCertificate {
  readonly name: string;
  readonly reason: string;
  /** The copies of a certificate and a key that were the user's own. */
  readonly copies?: readonly string[];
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
  await allSettledOrThrow([
    ensureCertificates(folder, specs, nowMs, marginMs, issued),
    ensureSigningKeys(folder, issued),
  ]);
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
  await allSettledOrThrow(
    authorities.map(async (spec) => {
      const name = spec.name as AuthorityName;
      const found = await readAuthority(folder, spec, nowMs, issued);
      const check = checkCertificate(spec, found, undefined, nowMs, marginMs);
      if (!check.fits && found !== undefined) {
        throw new Error(
          `Cannot use ${join(folder, name)}.crt: ${check.reason}. See docs/operate/certificates.md for the remedy`,
        );
      }
      const pair = found ?? issue(spec, undefined, nowMs);
      issuers.set(name, pair);
      if (check.fits) {
        return;
      }
      await writePair(folder, name, pair);
      issued.push({ name, reason: check.reason });
    }),
  );
  const loaded = new Map<Pair, Issuer>();
  await allSettledOrThrow(
    specs.map(async (spec) => {
      const issuer = spec.signedBy === 'itself' ? undefined : issuers.get(spec.signedBy);
      if (issuer === undefined) {
        throw new Error(`Cannot make certificate ${spec.name}: authority ${spec.signedBy} is unknown`);
      }
      const found = await readPair(folder, spec.name);
      const check = checkCertificate(spec, found, issuer.cert, nowMs);
      if (check.fits) {
        return;
      }
      const copies = await keepIfForeign(join(folder, spec.name), found, issuer);
      const signer = loaded.get(issuer) ?? loadIssuer(issuer);
      loaded.set(issuer, signer);
      await writePair(folder, spec.name, issue(spec, signer, nowMs));
      issued.push({ name: spec.name, reason: check.reason, ...(copies && { copies }) });
    }),
  );
}

/** A certificate whose issuer has another name than the cluster's CA was put there by the user. */
async function keepIfForeign(path: string, found: Pair | undefined, issuer: Pair): Promise<string[] | undefined> {
  const certificate = found && parsed(() => parseCertificates(found.cert)[0]);
  if (!certificate || Buffer.compare(certificate.rawIssuer, parseCertificates(issuer.cert)[0].rawSubject) === 0) {
    return undefined;
  }
  const files = found.key === '' ? ['crt'] : ['crt', 'key'];
  return Promise.all(files.map((extension) => keepCopy(`${path}.${extension}`)));
}

/**
 * A CA that has only its key, as after a crash between its two files, gets its certificate again. With the same key
 * and subject, everything that it has signed stays valid.
 */
async function readAuthority(
  folder: string,
  spec: CertificateSpec,
  nowMs: number,
  issued: IssuedCertificate[],
): Promise<Pair | undefined> {
  const found = await readPair(folder, spec.name);
  const privateKey = found?.cert === '' ? parsed(() => loadPrivateKey(found.key)) : undefined;
  if (privateKey?.asymmetricKeyDetails?.namedCurve !== 'prime256v1') {
    return found;
  }
  const pair = issue(spec, undefined, nowMs, undefined, found?.key);
  await writePair(folder, spec.name, pair);
  issued.push({ name: spec.name, reason: 'only its key was there' });
  return pair;
}

async function ensureSigningKeys(folder: string, issued: IssuedCertificate[]): Promise<void> {
  const keyPath = join(folder, 'sa.key');
  const pubPath = join(folder, 'sa.pub');
  const [key, pub] = await Promise.all([readIfExists(keyPath), readIfExists(pubPath)]);
  if (key === undefined && pub === undefined) {
    const keys = await newSigningKeys();
    await writeAtomically(keyPath, keys.key);
    await writeAtomically(pubPath, keys.pub, 0o644);
    issued.push({ name: 'sa', reason: 'missing' });
    return;
  }
  const privateKey = parsed(() => loadPrivateKey(key ?? ''));
  if (privateKey === undefined) {
    throw new Error(
      `Cannot use ${keyPath}: it is ${key === undefined ? 'missing' : 'damaged'}. Put it back, or delete sa.key and sa.pub for a new pair, which ends all service account tokens`,
    );
  }
  if (parsed(() => createPublicKey(pub ?? '')) !== undefined) {
    return;
  }
  await writeAtomically(pubPath, createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }), 0o644);
  issued.push({ name: 'sa', reason: 'only its private key was there' });
}

/** @returns undefined if the text cannot be parsed */
function parsed<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
