import { type CertificateSigningRequest, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { backOff, type Clock } from '@wherry/daemon';

/** How long to wait for approval before a new request is created (upstream's value). */
const WAIT_MS_MAX = 15 * 60_000;
const POLL_MS_MIN = 100;
const POLL_MS_MAX = 5_000;

export interface SigningRequestSpec {
  /** The PKCS#10 request as PEM. */
  readonly request: string;
  readonly signerName: string;
  readonly usages: readonly string[];
}

/**
 * Creates a CertificateSigningRequest and waits for its certificate.
 * @returns the certificate, PEM
 * @throws StatusError when the API server rejects the request; Error when it is denied, fails or times out
 */
export async function requestCertificate(
  client: ApiClient,
  spec: SigningRequestSpec,
  clock: Clock,
  signal: AbortSignal,
): Promise<string> {
  const request: CertificateSigningRequest = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec: { ...spec, request: Buffer.from(spec.request).toString('base64') },
  };
  const { name } = (await client.create(resources.certificatesigningrequests, request, { signal })).metadata;
  const deadlineMs = clock.monotonicMs() + WAIT_MS_MAX;
  for (let waitMs = POLL_MS_MIN; ; waitMs = Math.min(waitMs * 2, POLL_MS_MAX)) {
    const seen = await client.get(resources.certificatesigningrequests, name, { signal });
    const refusal = seen.status?.conditions?.find(({ type }) => type === 'Denied' || type === 'Failed');
    if (refusal !== undefined) {
      const { type, reason = '', message = '' } = refusal;
      throw new Error(`certificate signing request ${name} is ${type.toLowerCase()}: ${reason}: ${message}`);
    }
    const { certificate } = seen.status ?? {};
    if (certificate) {
      return Buffer.from(certificate, 'base64').toString('utf8');
    }
    if (clock.monotonicMs() > deadlineMs) {
      throw new Error(`certificate signing request ${name} was not signed in ${WAIT_MS_MAX / 60_000} minutes`);
    }
    await backOff(clock, waitMs, signal);
  }
}
