import type { ConfigMap, Namespace, Service, ServiceCIDR } from '@wherry/api';
import type { FrontProxy } from '@wherry/client';

/** The namespaces that every cluster has. */
export const systemNamespaces: readonly Namespace[] = ['default', 'kube-system', 'kube-public', 'kube-node-lease'].map(
  (name) => ({ kind: 'Namespace', apiVersion: 'v1', metadata: { name } }),
);

/** The Service by which pods reach the API. Its endpoints are the API servers themselves. */
export function kubernetesService(clusterIP: string, port: number, nodePort?: number): Service {
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: {
      name: 'kubernetes',
      namespace: 'default',
      labels: { component: 'apiserver', provider: 'kubernetes' },
    },
    spec: {
      type: nodePort ? 'NodePort' : 'ClusterIP',
      clusterIP,
      clusterIPs: [clusterIP],
      ipFamilyPolicy: 'SingleStack',
      sessionAffinity: 'None',
      ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: port, ...(nodePort && { nodePort }) }],
    },
  };
}

export function serviceCidr(cidrs: readonly string[]): ServiceCIDR {
  return {
    kind: 'ServiceCIDR',
    apiVersion: 'networking.k8s.io/v1',
    metadata: { name: 'kubernetes' },
    spec: { cidrs },
  };
}

function frontProxyData(proxy: FrontProxy): Readonly<Record<string, string>> {
  return {
    'requestheader-client-ca-file': proxy.authority,
    'requestheader-allowed-names': JSON.stringify(proxy.allowedNames),
    'requestheader-username-headers': JSON.stringify(proxy.userHeaders),
    'requestheader-uid-headers': JSON.stringify(proxy.uidHeaders),
    'requestheader-group-headers': JSON.stringify(proxy.groupHeaders),
    'requestheader-extra-headers-prefix': JSON.stringify(proxy.extraPrefixes),
  };
}

/** The ConfigMap that tells extension API servers which client certificates to trust. */
export function extensionAuthentication(clientAuthority: string, frontProxy: FrontProxy | undefined): ConfigMap {
  return {
    kind: 'ConfigMap',
    apiVersion: 'v1',
    metadata: { name: 'extension-apiserver-authentication', namespace: 'kube-system' },
    data: { 'client-ca-file': clientAuthority, ...(frontProxy && frontProxyData(frontProxy)) },
  };
}
