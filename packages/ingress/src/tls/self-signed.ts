import { newPrivateKey, type Random, signerOf } from '@wherry/daemon';
import { createCertificate, SERIAL_BYTES } from '@wherry/formats';

const LIFETIME_MS = 10 * 365 * 24 * 3_600_000;

/** The certificate of last resort, in PEM. It is valid for no host, so only a client that does not verify accepts it. */
export function newSelfSigned(nowMs: number, random: Random): { readonly cert: string; readonly key: string } {
  const key = newPrivateKey();
  const signer = signerOf(key);
  const template = {
    serialNumber: random.bytes(SERIAL_BYTES),
    subject: { commonName: 'Wherry Ingress Default Certificate', organizations: [] },
    names: {},
    publicKey: signer.publicKey,
    notBeforeMs: nowMs,
    notAfterMs: nowMs + LIFETIME_MS,
    usages: ['digital signature', 'server auth'],
  };
  return { cert: createCertificate(template, signer), key };
}
