import { type ApiObject, isNotFound, type Resource, resources, type Service } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { dnsIp } from '../state/config.ts';
import type { ClusterInfo } from './cluster-info.ts';
import { clusterInfoMap, infoBinding, infoRole, joiningBindings, joiningRoles } from './joining-addons.ts';
import {
  metricsBindings,
  metricsNamespaceRoles,
  metricsRoleBindings,
  metricsRoles,
  metricsService,
} from './metrics-api.ts';
import { ingressClass, networkBindings, networkRoles } from './network-addons.ts';
import { provisionerBinding, provisionerRole, standardClass } from './storage-addons.ts';

/**
 * The Service that pods ask for names. It has no selector: the DNS daemon is no pod, and enters its own address into
 * the Service's endpoints.
 */
const kubeDns: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: {
    name: 'kube-dns',
    namespace: 'kube-system',
    labels: { 'k8s-app': 'kube-dns', 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
  },
  spec: {
    clusterIP: dnsIp,
    ipFamilyPolicy: 'PreferDualStack',
    ports: [
      { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
      { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
    ],
  },
};

/**
 * Creates what every cluster has beyond what its API server makes by itself. Existing objects are left as they are, but
 * for what hosts that join are told: that follows the server's address and authority.
 */
export async function ensureAddons(client: ApiClient, info: ClusterInfo, signal: AbortSignal): Promise<void> {
  const roles = [...networkRoles, provisionerRole, ...joiningRoles, ...metricsRoles];
  const bindings = [...networkBindings, provisionerBinding, ...joiningBindings, ...metricsBindings];
  await Promise.all([
    ...[kubeDns, metricsService].map((service) => ensure(client, resources.services, service, signal)),
    ...roles.map((role) => ensure(client, resources.clusterroles, role, signal)),
    ...bindings.map((binding) => ensure(client, resources.clusterrolebindings, binding, signal)),
    ...[infoRole, ...metricsNamespaceRoles].map((role) => ensure(client, resources.roles, role, signal)),
    ...[infoBinding, ...metricsRoleBindings].map((one) => ensure(client, resources.rolebindings, one, signal)),
    ensure(client, resources.storageclasses, standardClass, signal),
    ensure(client, resources.ingressclasses, ingressClass, signal),
    publishInfo(client, info, signal),
  ]);
}

async function publishInfo(client: ApiClient, info: ClusterInfo, signal: AbortSignal): Promise<void> {
  const wanted = clusterInfoMap(info);
  const { name = '', namespace = '' } = wanted.metadata ?? {};
  const found = await ensure(client, resources.configmaps, wanted, signal);
  const same = Object.entries(wanted.data ?? {}).every(([key, value]) => found.data?.[key] === value);
  if (!same) await client.patch(resources.configmaps, name, { data: wanted.data }, { namespace, signal });
}

/** An object that is there already is left as it is. Looks first: creating a Service whose address is taken, by itself, is refused for the address. */
export async function ensure<T extends ApiObject>(
  client: ApiClient,
  resource: Resource<T>,
  object: T,
  signal: AbortSignal,
): Promise<T> {
  const { namespace, name = '' } = object.metadata ?? {};
  const scope = namespace === undefined ? { signal } : { namespace, signal };
  try {
    return await client.get(resource, name, scope);
  } catch (error) {
    if (!isNotFound(error)) throw error;
    return client.create(resource, object, scope);
  }
}
