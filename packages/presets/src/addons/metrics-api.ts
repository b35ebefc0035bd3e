import { type APIService, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { deleteIfExists } from './objects.ts';

export const METRICS_API_NAME = 'v1beta1.metrics.k8s.io';
const NAME = 'metrics-server';
const NAMESPACE = 'kube-system';

/**
 * Registers the metrics.k8s.io APIService, or removes it if the cluster has no metrics-server: an APIService without a
 * backend would block the deletion of namespaces.
 * @param daemon `authority` is the CA (PEM) of its certificate; `loopbackPort` is set if it listens only on loopback
 */
export async function ensureMetricsApi(
  client: ApiClient,
  daemon: { readonly authority: string; readonly loopbackPort?: number } | undefined,
  signal: AbortSignal,
): Promise<void> {
  const name = METRICS_API_NAME;
  if (daemon === undefined) {
    await deleteIfExists(client, resources.apiservices, name, signal);
    return;
  }
  await setServiceType(client, daemon.loopbackPort !== undefined, signal);
  const spec = {
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    service: { name: NAME, namespace: NAMESPACE, port: daemon.loopbackPort ?? 443 },
    caBundle: Buffer.from(daemon.authority).toString('base64'),
    groupPriorityMinimum: 100,
    versionPriority: 100,
  };
  const service: APIService = { apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', metadata: { name }, spec };
  const existing = await unlessNotFound(client.get(resources.apiservices, name, { signal }));
  if (existing === undefined) {
    await client.create(resources.apiservices, service, { signal });
  } else if (existing.spec?.caBundle !== spec.caBundle || existing.spec.service?.port !== spec.service.port) {
    await client.patch(resources.apiservices, name, { spec }, { signal });
  }
}

/** An endpoint cannot be a loopback address, so a daemon on loopback is reached through an ExternalName Service. */
async function setServiceType(client: ApiClient, isLocal: boolean, signal: AbortSignal): Promise<void> {
  const scope = { namespace: NAMESPACE, signal };
  const existing = await client.get(resources.services, NAME, scope);
  if ((existing.spec?.type === 'ExternalName') === isLocal) {
    return;
  }
  const spec = isLocal
    ? { type: 'ExternalName', externalName: '127.0.0.1' }
    : { type: 'ClusterIP', externalName: null };
  await client.patch(resources.services, NAME, { spec }, scope);
}
