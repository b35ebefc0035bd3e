// Generates keys and signing requests.
import { newPrivateKey, signerOf } from '@wherry/daemon';
import { createRequest, type Subject } from '@wherry/formats';
import type { CertificateTemplate } from './plan/rotation.ts';

/** A new key, and a PKCS#10 request for it (PEM). */
export function newRequest(template: CertificateTemplate): { readonly request: string; readonly key: string } {
  const key = newPrivateKey();
  return { request: createRequest(subjectOf(template), template, signerOf(key)), key };
}

function subjectOf({ organization, commonName }: CertificateTemplate): Subject {
  return { commonName, organizations: [organization] };
}
