// Upstream: pkg/apis/certificates/helpers.go, ParseCSR.
import type { Pkcs10CertificateRequest } from '@peculiar/x509';

export interface ParsedRequest {
  readonly request: Pkcs10CertificateRequest;
  /** To Kubernetes, the user name. Of several CN attributes the last counts, as in Go. */
  readonly commonName: string;
  /** To Kubernetes, the groups. */
  readonly organizations: readonly string[];
}

const pemBlock = /-----BEGIN (?:NEW )?CERTIFICATE REQUEST-----([A-Za-z0-9+/=\s]+)-----END /;

/**
 * Parses a PEM PKCS#10 request (RFC 2986) without verifying its signature. Admission and the signer must both use this
 * function: a request that they read differently could be admitted as one identity and signed as another.
 * @throws Error for a malformed request
 */
export async function parseCertificateRequest(pem: string): Promise<ParsedRequest> {
  const body = pemBlock.exec(pem)?.[1];
  if (body === undefined) throw new Error('PEM block type must be CERTIFICATE REQUEST');
  const { decodeRequest } = await import('./decode-request.ts');
  const request = decodeRequest(Buffer.from(body, 'base64'));
  const { subjectName } = request;
  return { request, commonName: subjectName.getField('CN').at(-1) ?? '', organizations: subjectName.getField('O') };
}
