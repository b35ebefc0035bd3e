import { toYaml } from '@wherry/client';

/** The tags of the images, as kubeadm writes them. */
export interface ImageTags {
  readonly kubernetes: string;
  /** An old CoreDNS has the tag of kubeadm's own, since an upgrade checks the Corefile against that version. */
  readonly coredns: string;
  /** Wherry's store has the tag of kubeadm's own etcd, whose flags it takes. */
  readonly etcd: string;
}

/** These checks would judge the host of a container: its kernel's configuration file, its cores and its memory. */
export const CHECKS_OF_THE_HOST: readonly string[] = ['SystemVerification', 'NumCPU', 'Mem'];

export const KUBEADM_API = 'kubeadm.k8s.io/v1beta4';

/**
 * The file for `kubeadm init --config`. It names the version, because an older kubeadm would otherwise choose its own, and then
 * refuse Wherry's kubelet.
 */
export function kubeadmConfig(tags: ImageTags, isContainer: boolean): string {
  const cluster = {
    apiVersion: KUBEADM_API,
    kind: 'ClusterConfiguration',
    kubernetesVersion: tags.kubernetes,
    controlPlaneEndpoint: '',
    networking: { podSubnet: '10.244.0.0/16' },
    dns: { imageTag: tags.coredns },
    // Without a tag, an upgrade would replace the store with the etcd that the next kubeadm prefers.
    etcd: { local: { imageTag: tags.etcd } },
    ...(isContainer && { apiServer: { certSANs: ['127.0.0.1', 'localhost'] } }),
  };
  const others = isContainer ? containerSettings : [initConfiguration('')];
  return [cluster, ...others].map((document) => toYaml(document)).join('---\n');
}

/** @param advertiseAddress if empty, kubeadm takes the address of the default route */
export const initConfiguration = (advertiseAddress: string): object => ({
  apiVersion: KUBEADM_API,
  kind: 'InitConfiguration',
  localAPIEndpoint: { advertiseAddress },
});

const containerSettings: readonly object[] = [
  {
    apiVersion: KUBEADM_API,
    kind: 'InitConfiguration',
    nodeRegistration: { ignorePreflightErrors: CHECKS_OF_THE_HOST },
  },
  // Swap, cgroups and disk are the host's, and neither an eviction nor a removed image would free much of that disk.
  {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    failSwapOn: false,
    failCgroupV1: false,
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '200Mi' },
  },
  // The size of the conntrack table is a setting of the host.
  {
    apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
    kind: 'KubeProxyConfiguration',
    conntrack: { maxPerCore: 0 },
  },
];
