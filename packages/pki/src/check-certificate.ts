import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { CertificateSpec } from './certificate-specs.ts';

export interface Pair {
  readonly cert: string;
  readonly key: string;
}

export type CertificateCheck = { readonly fits: true } | { readonly fits: false; readonly reason: string };

/** A certificate is reissued when it expires within this time. */
export const RENEW_BEFORE_EXPIRY_MS = 30 * 24 * 3_600_000;

/**
 * Checks a certificate and key on disk against their spec: the key matches, the certificate does not expire within
 * `marginMs`, `issuer` signed it, the subject is the same and every SAN is present. Extra SANs are allowed.
 */
export function checkCertificate(
  spec: CertificateSpec,
  pair: Pair | undefined,
  issuer: string | undefined,
  nowMs: number,
  marginMs = RENEW_BEFORE_EXPIRY_MS,
): CertificateCheck {
  if (pair === undefined) return { fits: false, reason: 'missing' };
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(pair.cert);
    if (!certificate.checkPrivateKey(createPrivateKey(pair.key)))
      return { fits: false, reason: 'key does not match the certificate' };
  } catch (error) {
    return { fits: false, reason: `unreadable: ${error instanceof Error ? error.message : String(error)}` };
  }
  const endMs = Date.parse(certificate.validTo);
  if (endMs <= nowMs) return { fits: false, reason: `expired ${certificate.validTo}` };
  if (endMs - nowMs < marginMs) return { fits: false, reason: `expires soon (${certificate.validTo})` };
  if (issuer !== undefined && !isSignedBy(certificate, issuer))
    return { fits: false, reason: 'signed by another authority' };
  if (!sameSubject(certificate, spec)) return { fits: false, reason: 'different subject' };
  const missingName =
    spec.dnsNames.find((name) => certificate.checkHost(name) === undefined) ??
    spec.ipAddresses.find((address) => certificate.checkIP(address) === undefined);
  return missingName === undefined ? { fits: true } : { fits: false, reason: `lacks the name ${missingName}` };
}

/** The certificate's notAfter, in milliseconds since the epoch. */
export function endsAtMs(cert: string): number {
  return Date.parse(new X509Certificate(cert).validTo);
}

function isSignedBy(certificate: X509Certificate, issuer: string): boolean {
  const authority = new X509Certificate(issuer);
  return certificate.issuer === authority.subject && certificate.verify(authority.publicKey);
}

function sameSubject(certificate: X509Certificate, spec: CertificateSpec): boolean {
  const lines = certificate.subject.split('\n').sort();
  const wanted = [`CN=${spec.commonName}`, ...spec.organizations.map((name) => `O=${name}`)].sort();
  return lines.length === wanted.length && lines.every((line, index) => line === wanted[index]);
}
