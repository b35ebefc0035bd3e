// The status with which a signer issues a pod's certificate.
// Upstream: pkg/apis/certificates/validation/validation.go, ValidatePodCertificateRequestStatusUpdate.
import type { FieldError, PodCertificateRequest } from '@wherry/api';
import {
  type Certificate,
  decodePem,
  type PemBlock,
  parseApiTime,
  parseCertificate,
  utf8Length,
} from '@wherry/formats';
import { type ErrorList, invalid, invalidWithoutValue, required, tooLong } from '../validation/errors.ts';
import { requestedKey, unlessMalformed } from './requested-key.ts';

type Spec = PodCertificateRequest['spec'];
type Status = NonNullable<PodCertificateRequest['status']>;

const CHAIN = 'status.certificateChain';
const CHAIN_BYTES_MAX = 100 * 1024;
const MINUTE_MS = 60_000;
const CONSISTENT = 'must be present and consistent with the issued certificate';

/** As upstream, it stops at the first mistake, except for the leaf's names and for missing times. */
export function validateIssued(errors: ErrorList, spec: Spec, status: Status, nowMs: number): void {
  const error = finalError(errors, spec, status, nowMs);
  if (error !== undefined) {
    errors.push(error);
  }
}

/** @param errors gets the mistakes after which the validation goes on */
function finalError(errors: ErrorList, spec: Spec, status: Status, nowMs: number): FieldError | undefined {
  const { certificateChain: chain = '' } = status;
  const refusal = (detail: string): FieldError => invalid(CHAIN, chain, detail);
  if (utf8Length(chain) > CHAIN_BYTES_MAX) {
    return tooLong(CHAIN, CHAIN_BYTES_MAX);
  }
  const [first, ...intermediates] = decodePem(chain);
  if (first === undefined) {
    return refusal('issued certificate chain must contain at least one certificate');
  }
  if (first.type !== 'CERTIFICATE') {
    return refusal('issued certificate chain must consist entirely of CERTIFICATE PEM blocks');
  }
  const leaf = unlessMalformed(() => parseCertificate(first.bytes));
  if (leaf === undefined) {
    return refusal('leaf certificate does not parse as valid X.509');
  }
  validateNames(errors, leaf);
  const key = requestedKey(spec);
  if (key === undefined) {
    return invalidWithoutValue('spec.pkixPublicKey', 'must be a valid PKIX-serialized public key');
  }
  if (key.type !== leaf.publicKey.type || key.value !== leaf.publicKey.value) {
    return refusal('leaf certificate was not issued to the requested public key');
  }
  validateTimesPresent(errors, status);
  if (errors.length > 0) {
    return undefined;
  }
  const problem = intermediates.map(intermediateProblem).find((each) => each !== undefined);
  return timesError(spec, status, leaf, nowMs) ?? (problem === undefined ? undefined : refusal(problem));
}

function intermediateProblem({ type, bytes }: PemBlock): string | undefined {
  if (type !== 'CERTIFICATE') {
    // The spelling is upstream's.
    return 'issued certificate chain must consist entirely of CERTFICATE PEM blocks';
  }
  return unlessMalformed(() => parseCertificate(bytes))
    ? undefined
    : 'intermediate certificate does not parse as valid X.509';
}

/** A dot-atom or a quoted string, and a dot-atom or a literal (RFC 5322, section 3.4.1). */
const EMAIL_ADDRESS =
  /^(?:[^\s"(),.:;<>@[\\\]]+(?:\.[^\s"(),.:;<>@[\\\]]+)*|"[^"]+")@(?:[^\s"(),.:;<>@[\\\]]+(?:\.[^\s"(),.:;<>@[\\\]]+)*|\[[^[\]]+\])$/;

function validateNames(errors: ErrorList, { names }: Certificate): void {
  for (const name of names.dnsNames) {
    if (name === '') {
      errors.push(invalid(CHAIN, name, 'leaf certificate should not contain empty DNSName'));
    }
    if (name.includes('..')) {
      errors.push(invalid(CHAIN, name, "leaf certificate's DNSName should not contain '..'"));
    }
    if (name.startsWith('.') || name.endsWith('.')) {
      errors.push(invalid(CHAIN, name, "leaf certificate's DNSName should not start or end with '.'"));
    }
  }
  for (const address of names.emailAddresses) {
    if (!EMAIL_ADDRESS.test(address)) {
      errors.push(invalid(CHAIN, address, 'leaf certificate should not contain invalid EmailAddress'));
    }
  }
}

function validateTimesPresent(errors: ErrorList, { notBefore, notAfter, beginRefreshAt }: Status): void {
  if (!notBefore) {
    errors.push(required('status.notBefore', CONSISTENT));
  }
  if (!notAfter) {
    errors.push(required('status.notAfter', CONSISTENT));
  }
  if (!beginRefreshAt) {
    errors.push(
      required('status.beginRefreshAt', 'must be present and in the range [notbefore+10min, notafter-10min]'),
    );
  }
}

function timesError(spec: Spec, status: Status, leaf: Certificate, nowMs: number): FieldError | undefined {
  const { notBefore, notAfter, beginRefreshAt } = status;
  const { notBeforeMs, notAfterMs } = leaf;
  const refreshMs = parseApiTime(beginRefreshAt) ?? 0;
  const lifeMs = notAfterMs - notBeforeMs;
  const { maxExpirationSeconds: secondsMax = 0 } = spec;
  // Upstream prints a duration in nanoseconds.
  const ofLife = (detail: string) => invalid(CHAIN, BigInt(lifeMs) * 1_000_000n, detail);
  if (parseApiTime(notBefore) !== notBeforeMs) {
    return invalid('status.notBefore', notBefore, 'must be set to the NotBefore time encoded in the leaf certificate');
  }
  if (Math.abs(notBeforeMs - nowMs) >= 5 * MINUTE_MS) {
    return invalid('status.notBefore', notBefore, "must be set to within 5 minutes of kube-apiserver's current time");
  }
  if (parseApiTime(notAfter) !== notAfterMs) {
    return invalid('status.notAfter', notAfter, 'must be set to the NotAfter time encoded in the leaf certificate');
  }
  if (lifeMs < 60 * MINUTE_MS) {
    return ofLife('leaf certificate lifetime must be >= 1 hour');
  }
  if (lifeMs > secondsMax * 1000) {
    return ofLife(`leaf certificate lifetime must be <= spec.maxExpirationSeconds (${secondsMax})`);
  }
  if (refreshMs < notBeforeMs + 10 * MINUTE_MS) {
    return invalid('status.beginRefreshAt', beginRefreshAt, 'must be at least 10 minutes after status.notBefore');
  }
  if (refreshMs > notAfterMs - 10 * MINUTE_MS) {
    return invalid('status.beginRefreshAt', beginRefreshAt, 'must be at least 10 minutes before status.notAfter');
  }
  return undefined;
}
