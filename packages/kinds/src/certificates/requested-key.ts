// The key of a PodCertificateRequest, and the proof that the requester holds it.
// Upstream: pkg/apis/certificates/validation/validation.go, validateStubPKCS10Request and validateDeprecatedPKIXPublicKey.
import type { FieldError, PodCertificateRequestV1beta1 } from '@wherry/api';
import {
  type CheckSignature,
  type PublicKey,
  parsePublicKey,
  parseRequestDer,
  type SignatureAlgorithm,
  signatureProblem,
} from '@wherry/formats';
import { type ErrorList, invalid, invalidWithoutValue, tooLong } from '../validation/errors.ts';

/** v1beta1 may have a bare key with a signature of the pod's UID in the place of a PKCS #10 request. */
export type KeyFields = Partial<
  Pick<PodCertificateRequestV1beta1['spec'], 'podUID' | 'stubPKCS10Request' | 'pkixPublicKey' | 'proofOfPossession'>
>;

const REQUEST = 'spec.stubPKCS10Request';
const KEY = 'spec.pkixPublicKey';
const PROOF = 'spec.proofOfPossession';
const BYTES_MAX = 10 * 1024;
const UNKNOWN_TYPE = 'unknown public key type; supported types are Ed25519, ECDSA, and RSA';
/** A point on P-224, which is the only curve that Go reads and Kubernetes refuses, has this many hexadecimal digits. */
const P224_DIGITS = 2 * (1 + 2 * 28);

export function validateRequestedKey(errors: ErrorList, spec: KeyFields, check: CheckSignature): void {
  const error = keyError(spec, check);
  if (error !== undefined) {
    errors.push(error);
  }
}

/** @returns undefined if it cannot be read */
export function requestedKey({ stubPKCS10Request: request, pkixPublicKey = '' }: KeyFields): PublicKey | undefined {
  return unlessMalformed(() =>
    request
      ? parseRequestDer(Buffer.from(request, 'base64')).publicKey
      : parsePublicKey(Buffer.from(pkixPublicKey, 'base64')),
  );
}

/** Upstream's messages leave out why something cannot be parsed. */
export function unlessMalformed<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}

function keyError(spec: KeyFields, check: CheckSignature): FieldError | undefined {
  const { stubPKCS10Request: request, pkixPublicKey: key, proofOfPossession: proof } = spec;
  if (request && !key && !proof) {
    return requestError(Buffer.from(request, 'base64'), check);
  }
  if (!request && key && proof) {
    return bareKeyError(key, Buffer.from(proof, 'base64'), spec.podUID ?? '', check);
  }
  const detail = 'exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set';
  return invalidWithoutValue('spec', detail);
}

function requestError(bytes: Uint8Array, check: CheckSignature): FieldError | undefined {
  if (bytes.length > BYTES_MAX) {
    return tooLong(REQUEST, BYTES_MAX);
  }
  const request = unlessMalformed(() => parseRequestDer(bytes));
  if (request === undefined) {
    return invalidWithoutValue(REQUEST, 'must be a valid PKCS#10 CSR');
  }
  const key = request.publicKey;
  if (key.type === undefined) {
    return invalidWithoutValue(REQUEST, UNKNOWN_TYPE);
  }
  const isSigned = () => signatureProblem(request, key, check, true) === undefined;
  return (
    strengthError(key, REQUEST, 'P256, P384, or P521') ??
    (isSigned() ? undefined : invalidWithoutValue(REQUEST, 'invalid signature'))
  );
}

function bareKeyError(
  base64: string,
  signature: Uint8Array,
  podUid: string,
  check: CheckSignature,
): FieldError | undefined {
  const bytes = Buffer.from(base64, 'base64');
  if (bytes.length > BYTES_MAX) {
    return tooLong(KEY, BYTES_MAX);
  }
  if (signature.length > BYTES_MAX) {
    return tooLong(PROOF, BYTES_MAX);
  }
  const key = unlessMalformed(() => parsePublicKey(bytes));
  if (key === undefined) {
    return invalid(KEY, base64, 'must be a valid PKIX-serialized public key');
  }
  if (key.type === undefined) {
    return invalid(KEY, base64, UNKNOWN_TYPE);
  }
  const algorithm = proofAlgorithms[key.type];
  const isProven = () => check({ signedBytes: new TextEncoder().encode(podUid), signature, algorithm }, key);
  return (
    strengthError(key, KEY, 'P256 or P384') ??
    (isProven() ? undefined : invalidWithoutValue(PROOF, 'could not verify proof-of-possession signature'))
  );
}

const proofAlgorithms: Readonly<Record<NonNullable<PublicKey['type']>, SignatureAlgorithm>> = {
  Ed25519: { keyType: 'Ed25519' },
  ECDSA: { keyType: 'ECDSA', hash: 'SHA256' },
  RSA: { keyType: 'RSA', hash: 'SHA256', isPss: true, hasAnySalt: true },
};

/** @param curves those that the message names */
function strengthError({ type, value, rsa }: PublicKey, path: string, curves: string): FieldError | undefined {
  if (type === 'ECDSA' && value.length === P224_DIGITS) {
    return invalid(path, 'curve P-224', `elliptic public keys must use curve ${curves}`);
  }
  const bits = rsa && 8 * Math.ceil(rsa.bits / 8);
  return bits === undefined || bits === 3072 || bits === 4096
    ? undefined
    : invalid(path, `${bits}-bit modulus`, 'RSA keys must have modulus size 3072 or 4096');
}
