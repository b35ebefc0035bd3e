import { checkSignature, loadKeyPair } from '@wherry/daemon';
import {
  type Certificate,
  hostnameProblem,
  jsonEqual,
  messageOf,
  parseCertificates,
  rfc3339,
  signatureProblem,
} from '@wherry/formats';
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
  if (pair === undefined) {
    return { fits: false, reason: 'missing' };
  }
  let certificate: Certificate;
  try {
    ({ certificate } = loadKeyPair(pair.cert, pair.key));
  } catch (error) {
    const isMismatch = messageOf(error).includes('does not match');
    return {
      fits: false,
      reason: isMismatch ? 'key does not match the certificate' : `unreadable: ${messageOf(error)}`,
    };
  }
  const { notAfterMs, subject } = certificate;
  if (notAfterMs <= nowMs) {
    return { fits: false, reason: `expired ${rfc3339(notAfterMs)}` };
  }
  if (notAfterMs - nowMs < marginMs) {
    return { fits: false, reason: `expires soon (${rfc3339(notAfterMs)})` };
  }
  if (issuer !== undefined && !isSignedBy(certificate, parseCertificates(issuer)[0])) {
    return { fits: false, reason: 'signed by another authority' };
  }
  const isSameSubject =
    subject.commonName === spec.commonName &&
    jsonEqual(subject.organizations.toSorted(), spec.organizations.toSorted());
  if (!isSameSubject) {
    return { fits: false, reason: 'different subject' };
  }
  const isMissing = (name: string): boolean =>
    !certificate.names.dnsNames.includes(name) && hostnameProblem(certificate, name) !== undefined;
  const missingName = [...spec.dnsNames, ...spec.ipAddresses].find(isMissing);
  return missingName === undefined ? { fits: true } : { fits: false, reason: `lacks the name ${missingName}` };
}

/** The certificate's notAfter, in milliseconds since the epoch. */
export function endsAtMs(cert: string): number {
  return parseCertificates(cert)[0].notAfterMs;
}

export function isSignedBy(certificate: Certificate, authority: Certificate): boolean {
  const isNamed = Buffer.compare(certificate.rawIssuer, authority.rawSubject) === 0;
  return isNamed && signatureProblem(certificate, authority.publicKey, checkSignature, false) === undefined;
}
