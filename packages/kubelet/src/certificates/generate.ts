// Generates keys and signing requests.
import { newKeyOfType, newPrivateKey, signerOf } from '@wherry/daemon';
import { createRequest, type Subject } from '@wherry/formats';
import type { CertificateTemplate } from './plan/rotation.ts';

/** A new key, and a PKCS#10 request for it (PEM). */
export function newRequest(template: CertificateTemplate): { readonly request: string; readonly key: string } {
  const key = newPrivateKey();
  return { request: createRequest(subjectOf(template), template, signerOf(key)), key };
}

/** A new key for a pod, and a PKCS#10 request without a subject (PEM), which only proves that the kubelet holds the key. */
export async function newStubRequest(keyType: string): Promise<{ readonly request: string; readonly key: string }> {
  const key = await newKeyOfType(keyType);
  return { request: createRequest({ commonName: '', organizations: [] }, {}, signerOf(key)), key };
}

function subjectOf({ organization, commonName }: CertificateTemplate): Subject {
  return { commonName, organizations: [organization] };
}
