// Generates keys, signing requests and self-signed certificates.
import { newPrivateKey, type Random, signerOf } from '@wherry/daemon';
import { createCertificate, createRequest, SERIAL_BYTES, type Subject } from '@wherry/formats';
import type { Pair } from './key-pair.ts';
import type { CertificateTemplate } from './plan/rotation.ts';

const YEAR_MS = 365 * 24 * 3_600_000;
/** Certificates are backdated, for hosts whose clocks are behind. */
const CLOCK_SKEW_MS = 5 * 60_000;

/** A new key, and a PKCS#10 request for it (PEM). */
export function newRequest(template: CertificateTemplate): { readonly request: string; readonly key: string } {
  const key = newPrivateKey();
  return { request: createRequest(subjectOf(template), template, signerOf(key)), key };
}

/** The serving certificate that a node uses until the cluster has signed one. */
export function newSelfSigned(template: CertificateTemplate, nowMs: number, random: Random): Pair {
  const key = newPrivateKey();
  const signer = signerOf(key);
  const fields = {
    serialNumber: random.bytes(SERIAL_BYTES),
    subject: subjectOf(template),
    names: template,
    publicKey: signer.publicKey,
    notBeforeMs: nowMs - CLOCK_SKEW_MS,
    notAfterMs: nowMs + YEAR_MS,
    usages: ['digital signature', 'server auth'],
  };
  return { cert: createCertificate(fields, signer), key };
}

function subjectOf({ organization, commonName }: CertificateTemplate): Subject {
  return { commonName, organizations: [organization] };
}
