// What makes the figures of nodes and pods an API of the cluster: upstream's manifests of its metrics-server, for our daemon.
import {
  type APIService,
  type ClusterRole,
  type ClusterRoleBinding,
  isNotFound,
  type Role,
  type RoleBinding,
  resources,
  type Service,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { LOOPBACK } from '../specs/addresses.ts';

const NAME = 'metrics-server';
const NAMESPACE = 'kube-system';
const RBAC = 'rbac.authorization.k8s.io';
const subject = { apiGroup: RBAC, kind: 'User', name: 'system:metrics-server' };

const clusterRole = (name: string, rules: NonNullable<ClusterRole['rules']>, labels = {}): ClusterRole => ({
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name, labels },
  rules,
});
const binding = (name: string, role: string): ClusterRoleBinding => ({
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
  subjects: [subject],
});

const toPeople = Object.fromEntries(['admin', 'edit', 'view'].map((role) => [`${RBAC}/aggregate-to-${role}`, 'true']));

export const metricsRoles: readonly ClusterRole[] = [
  clusterRole(
    'system:aggregated-metrics-reader',
    [{ apiGroups: ['metrics.k8s.io'], resources: ['pods', 'nodes'], verbs: ['get', 'list', 'watch'] }],
    toPeople,
  ),
  clusterRole('system:metrics-server', [
    { apiGroups: [''], resources: ['nodes/metrics'], verbs: ['get'] },
    { apiGroups: [''], resources: ['pods', 'nodes'], verbs: ['get', 'list', 'watch'] },
  ]),
];
export const metricsBindings: readonly ClusterRoleBinding[] = [
  binding('metrics-server:system:auth-delegator', 'system:auth-delegator'),
  binding('system:metrics-server', 'system:metrics-server'),
];

/** It is no pod, and enters its own address into the endpoints of its Service. */
const publisher: Role = {
  apiVersion: `${RBAC}/v1`,
  kind: 'Role',
  metadata: { name: NAME, namespace: NAMESPACE },
  rules: [
    {
      apiGroups: ['discovery.k8s.io'],
      resources: ['endpointslices'],
      verbs: ['get', 'list', 'watch', 'create', 'update', 'delete'],
    },
  ],
};
const roleBinding = (name: string, role: string): RoleBinding => ({
  apiVersion: `${RBAC}/v1`,
  kind: 'RoleBinding',
  metadata: { name, namespace: NAMESPACE },
  roleRef: { apiGroup: RBAC, kind: 'Role', name: role },
  subjects: [subject],
});
export const metricsNamespaceRoles: readonly Role[] = [publisher];
export const metricsRoleBindings: readonly RoleBinding[] = [
  roleBinding('metrics-server-auth-reader', 'extension-apiserver-authentication-reader'),
  roleBinding(NAME, NAME),
];

export const metricsService: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: NAME, namespace: NAMESPACE, labels: { 'k8s-app': NAME } },
  spec: { ports: [{ name: 'https', port: 443, protocol: 'TCP', targetPort: 443 }] },
};

/**
 * The API is there as long as the cluster has a daemon for it: an APIService without a server would hold up the deletion of
 * namespaces.
 * @param daemon undefined when there is none; `authority` (PEM) signed its certificate, and `loopbackPort` is its port if it listens on loopback only
 */
export async function ensureMetricsApi(
  client: ApiClient,
  daemon: { readonly authority: string; readonly loopbackPort?: number } | undefined,
  signal: AbortSignal,
): Promise<void> {
  const name = 'v1beta1.metrics.k8s.io';
  if (daemon === undefined) {
    try {
      await client.delete(resources.apiservices, name, { signal });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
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
  try {
    const known = await client.get(resources.apiservices, name, { signal });
    if (known.spec?.caBundle !== spec.caBundle || known.spec.service?.port !== spec.service.port)
      await client.patch(resources.apiservices, name, { spec }, { signal });
  } catch (error) {
    if (!isNotFound(error)) throw error;
    await client.create(resources.apiservices, service, { signal });
  }
}

/** A loopback address may not be an endpoint, so a daemon that listens there is the Service's external name. */
async function setServiceType(client: ApiClient, isLocal: boolean, signal: AbortSignal): Promise<void> {
  const scope = { namespace: NAMESPACE, signal };
  const known = await client.get(resources.services, NAME, scope);
  if ((known.spec?.type === 'ExternalName') === isLocal) return;
  const spec = isLocal ? { type: 'ExternalName', externalName: LOOPBACK } : { type: 'ClusterIP', externalName: null };
  await client.patch(resources.services, NAME, { spec }, scope);
}
