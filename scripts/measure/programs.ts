import { fetchOfficial } from '../../tests/harness/official-programs.ts';

/** The folder of the official programs that a measured cluster runs. */
export const officialFolder = (): Promise<string> =>
  fetchOfficial(['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet']);
