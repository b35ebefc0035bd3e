/** Upstream's programs, and the daemon that can run in the place of each. */
export const standIns = {
  etcd: 'store',
  'kube-apiserver': 'apiserver',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controller-manager',
  'kube-proxy': 'proxy',
  kubelet: 'kubelet',
} as const;

export type UpstreamProgram = keyof typeof standIns;
