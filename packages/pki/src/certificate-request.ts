import type { Pkcs10CertificateRequest } from '@peculiar/x509';
import { decodePem, parseRequest, type Subject } from '@wherry/formats';

/** @deprecated Use `parseRequest` of `@wherry/formats`, which needs no library. */
export async function parseCertificateRequest(
  pem: string,
): Promise<Subject & { readonly request: Pkcs10CertificateRequest }> {
  const { commonName, organizations } = parseRequest(pem).subject;
  // The library needs reflection metadata, which must be installed first.
  await import('reflect-metadata');
  const library = await import('@peculiar/x509');
  const request = new library.Pkcs10CertificateRequest(new Uint8Array(decodePem(pem)[0]?.bytes ?? []));
  return { request, commonName, organizations };
}
