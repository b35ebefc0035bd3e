// Upstream: pkg/controller/certificates/authority/authority.go and policies.go.

import type { Random } from '@wherry/daemon';
import {
  type Certificate,
  type CertificateRequest,
  createCertificate,
  parseCertificates,
  parsePublicKey,
  rfc3339,
  SERIAL_BYTES,
  type Signer,
  signatureProblem,
} from '@wherry/formats';
import type { Cryptography } from '../runtime/cryptography.ts';

/** notBefore is backdated by this much, for hosts whose clocks are behind. */
const CLOCK_SKEW_MS = 5 * 60_000;
/** For lifetimes shorter than this, the backdating is not subtracted from notAfter, as upstream. */
const SHORT_LIFETIME_MS = 8 * 3_600_000;

/** Signs certificate requests with the cluster CA. */
export class CertificateAuthority {
  readonly #certificate: Certificate;
  readonly #signer: Signer;
  readonly #cryptography: Cryptography;
  readonly #random: Random;

  /** @throws Error unless the pair belongs together */
  constructor(
    { cert, key }: { readonly cert: string; readonly key: string },
    random: Random,
    cryptography: Cryptography,
  ) {
    [this.#certificate] = parseCertificates(cert);
    this.#signer = cryptography.signerOf(key);
    if (parsePublicKey(this.#signer.publicKey).value !== this.#certificate.publicKey.value) {
      throw new Error('tls: private key does not match public key');
    }
    this.#cryptography = cryptography;
    this.#random = random;
  }

  /**
   * Signs the parsed subject and names, which are what admission and the approver checked, and no bytes of the request.
   * @returns the certificate as PEM; it expires no later than the CA
   * @throws Error when the request's own key has not signed it, or the CA has expired
   */
  sign(request: CertificateRequest, usages: readonly string[], nowMs: number, lifetimeMs: number): string {
    const problem = signatureProblem(request, request.publicKey, this.#cryptography.checkSignature, true);
    if (problem !== undefined) {
      throw new Error(`unable to verify certificate request signature: ${problem}`);
    }
    const { notAfterMs } = this.#certificate;
    if (notAfterMs <= nowMs) {
      throw new Error(`the signer has expired: NotAfter=${rfc3339(notAfterMs)}`);
    }
    const endMs = nowMs + (lifetimeMs < SHORT_LIFETIME_MS ? lifetimeMs : lifetimeMs - CLOCK_SKEW_MS);
    const template = {
      serialNumber: this.#random.bytes(SERIAL_BYTES),
      subject: request.subject,
      names: request.names,
      publicKey: request.publicKey.raw,
      notBeforeMs: nowMs - CLOCK_SKEW_MS,
      notAfterMs: Math.min(endMs, notAfterMs),
      usages,
    };
    return createCertificate(template, this.#signer, this.#certificate);
  }
}
