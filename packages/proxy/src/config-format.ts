// The fields of KubeProxyConfiguration that this proxy acts on. Upstream: k8s.io/kube-proxy/config/v1alpha1/types.go.
import { readYaml } from '@wherry/client';
import { type ConfigFormat, featureGatesField } from '@wherry/daemon';

export const proxyConfigFormat: ConfigFormat = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  owner: 'kube-proxy',
  parse: readYaml,
  // Unlike the kubelet's, the proxy's file wins over its flags. Upstream makes these two exceptions.
  overrides: (flag) => flag !== 'hostname-override' && flag !== 'v',
  fields: {
    'clientConnection.kubeconfig': { flag: 'kubeconfig' },
    'clientConnection.qps': { flag: 'kube-api-qps', isFloat: true },
    'clientConnection.burst': { flag: 'kube-api-burst' },
    hostnameOverride: { flag: 'hostname-override' },
    mode: { flag: 'proxy-mode' },
    clusterCIDR: { flag: 'cluster-cidr', isJoined: true },
    nodePortAddresses: { flag: 'nodeport-addresses' },
    healthzBindAddress: { flag: 'healthz-bind-address' },
    metricsBindAddress: { flag: 'metrics-bind-address' },
    'nftables.syncPeriod': { flag: 'nftables-sync-period' },
    'iptables.syncPeriod': { flag: 'iptables-sync-period' },
    'ipvs.syncPeriod': { flag: 'ipvs-sync-period' },
    'nftables.minSyncPeriod': { flag: 'nftables-min-sync-period' },
    'iptables.minSyncPeriod': { flag: 'iptables-min-sync-period' },
    'ipvs.minSyncPeriod': { flag: 'ipvs-min-sync-period' },
    'ipvs.scheduler': { flag: 'ipvs-scheduler' },
    'logging.verbosity': { flag: 'v' },
    featureGates: featureGatesField,
    detectLocalMode: { always: 'ClusterCIDR' },
    'nftables.masqueradeAll': { always: false },
    'iptables.masqueradeAll': { always: false },
  },
};
