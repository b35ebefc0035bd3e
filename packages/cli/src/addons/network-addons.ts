// What a network add-on brings on upstream: the rights of its agents.
import type { ClusterRole, ClusterRoleBinding, IngressClass, PolicyRule, Subject } from '@wherry/api';

const rbac = 'rbac.authorization.k8s.io';
const apiVersion = `${rbac}/v1`;
const gatewayGroup = 'gateway.networking.k8s.io';

interface Grant {
  readonly name: string;
  readonly rules: readonly PolicyRule[];
  readonly subjects: readonly Subject[];
}

const nodes: Subject = { apiGroup: rbac, kind: 'Group', name: 'system:nodes' };
const user = (name: string): Subject => ({ apiGroup: rbac, kind: 'User', name });
const read = ['get', 'list', 'watch'];

const grants: readonly Grant[] = [
  {
    // The kubelet routes to the other nodes' pods. The Node authorizer alone lets it see only its own node.
    name: 'wherry:pod-network',
    rules: [{ apiGroups: [''], resources: ['nodes'], verbs: read }],
    subjects: [nodes],
  },
  {
    // The proxy holds its node's pods to policies that name pods anywhere; on a host that joined it is the node itself.
    name: 'wherry:network-policy',
    rules: [
      { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: read },
      { apiGroups: [''], resources: ['pods', 'namespaces'], verbs: read },
    ],
    subjects: [user('system:kube-proxy'), nodes],
  },
  {
    name: 'wherry:dns-configuration',
    rules: [{ apiGroups: [''], resources: ['configmaps'], resourceNames: ['kube-dns'], verbs: read }],
    subjects: [user('system:coredns')],
  },
  {
    name: 'wherry:ingress-controller',
    rules: [
      { apiGroups: [''], resources: ['services', 'secrets'], verbs: read },
      { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: read },
      { apiGroups: ['networking.k8s.io'], resources: ['ingresses', 'ingressclasses'], verbs: read },
      { apiGroups: ['networking.k8s.io'], resources: ['ingresses/status'], verbs: ['patch', 'update'] },
    ],
    subjects: [user('wherry:ingress-controller')],
  },
  {
    // Apart from the last, so that clusters get it that have that one already.
    name: 'wherry:gateway-api',
    rules: [
      {
        apiGroups: ['apiextensions.k8s.io'],
        resources: ['customresourcedefinitions'],
        resourceNames: [`httproutes.${gatewayGroup}`],
        verbs: read,
      },
      {
        apiGroups: [gatewayGroup],
        resources: ['gatewayclasses', 'gateways', 'httproutes', 'referencegrants'],
        verbs: read,
      },
      {
        apiGroups: [gatewayGroup],
        resources: ['gatewayclasses/status', 'gateways/status', 'httproutes/status'],
        verbs: ['patch', 'update'],
      },
      { apiGroups: [''], resources: ['namespaces'], verbs: read },
    ],
    subjects: [user('wherry:ingress-controller')],
  },
];

/** Not the default: that would change every Ingress that names no class. The controller serves those as they are. */
export const ingressClass: IngressClass = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IngressClass',
  metadata: { name: 'wherry' },
  spec: { controller: 'wherry/ingress' },
};

export const networkRoles: readonly ClusterRole[] = grants.map(({ name, rules }) => ({
  apiVersion,
  kind: 'ClusterRole',
  metadata: { name },
  rules,
}));

export const networkBindings: readonly ClusterRoleBinding[] = grants.map(({ name, subjects }) => ({
  apiVersion,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: rbac, kind: 'ClusterRole', name },
  subjects,
}));
