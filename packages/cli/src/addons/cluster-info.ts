import { createHash } from 'node:crypto';
import { readYaml, YamlError } from '@wherry/client';
import { type Certificate, parseCertificates } from '@wherry/formats';

/** The ConfigMap that joining hosts read, as in kubeadm. */
export const CLUSTER_INFO = { namespace: 'kube-public', name: 'cluster-info' } as const;
export const CONTENT_KEY = 'kubeconfig';
export const signatureKey = (tokenId: string): string => `jws-kubeconfig-${tokenId}`;

/** The contents of cluster-info: the API server's URL and the cluster CA. */
export interface ClusterInfo {
  readonly server: string;
  /** The certificate of the CA, in PEM format. */
  readonly authority: string;
}

/** A kubeconfig without users and contexts, as kubeadm publishes it. */
export function renderClusterInfo({ server, authority }: ClusterInfo): string {
  return [
    'apiVersion: v1',
    'clusters:',
    '- cluster:',
    `    certificate-authority-data: ${Buffer.from(authority).toString('base64')}`,
    `    server: ${server}`,
    '  name: ""',
    'contexts: null',
    'current-context: ""',
    'kind: Config',
    'users: null',
    '',
  ].join('\n');
}

interface InfoFile {
  readonly clusters?: readonly { readonly cluster?: Readonly<Record<string, unknown>> }[] | null;
}

/** @returns undefined if the text is not a kubeconfig with a cluster */
export function parseClusterInfo(text: string): ClusterInfo | undefined {
  let file: InfoFile | null;
  try {
    file = readYaml(text).value as InfoFile | null;
  } catch (error) {
    if (error instanceof YamlError) {
      return undefined;
    }
    throw error;
  }
  const cluster = file?.clusters?.[0]?.cluster;
  const { server, 'certificate-authority-data': data } = cluster ?? {};
  if (typeof server !== 'string' || typeof data !== 'string') {
    return undefined;
  }
  return { server, authority: Buffer.from(data, 'base64').toString('utf8') };
}

/** `sha256:…` of a CA's SubjectPublicKeyInfo (RFC 7469), as kubeadm pins it. */
function authorityHash({ publicKey }: Certificate): string {
  return `sha256:${createHash('sha256').update(publicKey.raw).digest('hex')}`;
}

/**
 * The hashes of all CAs in a PEM bundle.
 * @throws Error if one is malformed, or there is none
 */
export function authorityHashes(bundle: string): readonly string[] {
  return parseCertificates(bundle).map(authorityHash);
}
