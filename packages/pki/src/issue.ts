import { createHash, generateKeyPair, randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import { loadKeyPair, newPrivateKey, signerOf } from '@wherry/daemon';
import { type Certificate, createCertificate, SERIAL_BYTES, type Signer } from '@wherry/formats';
import type { CertificateSpec } from './certificate-specs.ts';
import type { Pair } from './check-certificate.ts';

export const AUTHORITY_DAYS = 3650;
export const CERTIFICATE_DAYS = 365;
/** notBefore is backdated by this much, for hosts whose clocks are behind. */
const CLOCK_SKEW_MS = 5 * 60_000;
const DAY_MS = 24 * 3_600_000;
/** A P-256 public key ends with its point: the byte 4 and both coordinates. */
const POINT_BYTES = 65;
const authorityUsages = ['digital signature', 'cert sign', 'crl sign'];

/** A CA. */
export interface Issuer {
  readonly certificate: Certificate;
  readonly signer: Signer;
}

/**
 * The first certificate of the file signs.
 * @throws Error unless the pair is readable and belongs together
 */
export function loadIssuer({ cert, key }: Pair): Issuer {
  const pair = loadKeyPair(cert, key);
  return { certificate: pair.certificate, signer: signerOf(pair.key) };
}

/** Generates a key and issues a certificate for it. Without `issuer` the result is a self-signed CA. */
export function issue(
  spec: CertificateSpec,
  issuer: Issuer | undefined,
  nowMs: number,
  validityMs = (issuer === undefined ? AUTHORITY_DAYS : CERTIFICATE_DAYS) * DAY_MS,
  key = newPrivateKey(),
): Pair {
  const own = signerOf(key);
  const purposes = spec.usages.map((usage) => `${usage} auth`);
  const template = {
    serialNumber: randomBytes(SERIAL_BYTES),
    subject: spec,
    names: spec,
    publicKey: own.publicKey,
    notBeforeMs: nowMs - CLOCK_SKEW_MS,
    notAfterMs: nowMs + validityMs,
    usages: issuer === undefined ? authorityUsages : ['digital signature', 'key encipherment', ...purposes],
    isAuthority: issuer === undefined,
    // RFC 5280, section 4.2.1.2, method 1.
    subjectKeyId: createHash('sha1').update(own.publicKey.subarray(-POINT_BYTES)).digest(),
  };
  return { cert: createCertificate(template, issuer?.signer ?? own, issuer?.certificate), key };
}

/** A key pair for signing service account tokens: RSA, because RS256 is all that every OpenID Connect client accepts. */
export async function newSigningKeys(): Promise<{ readonly key: string; readonly pub: string }> {
  const { privateKey, publicKey } = await promisify(generateKeyPair)('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  return { key: privateKey, pub: publicKey };
}
