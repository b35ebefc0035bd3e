import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { Cluster } from '../cluster/cluster.ts';
import { applyAll } from './objects.ts';

interface CertificateOptions {
  readonly cluster: Cluster;
  readonly client: ApiClient;
  readonly clock: Clock;
}

/**
 * Creates a TLS Secret with the name of a Service.
 * @param serviceKey `namespace/name`
 * @returns its CA in base64
 */
export async function createCertificate(
  serviceKey: string,
  { cluster, client, clock }: CertificateOptions,
  signal: AbortSignal,
): Promise<string> {
  const [namespace = '', service = ''] = serviceKey.split('/');
  const { cert, key, ca } = await cluster.certificate(`${service}.${namespace}.svc`);
  const data = { 'tls.crt': btoa(cert), 'tls.key': btoa(key) };
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: service, namespace },
    type: 'kubernetes.io/tls',
    data,
  };
  await applyAll(client, { kind: 'apply', objects: [secret], fails: false }, clock, signal);
  return btoa(ca);
}
