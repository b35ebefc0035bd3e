/** What the host must fetch or build for a part: the programs and image of machines, or the image of docker-compose.yml. */
export type Extra = 'kubeadm' | 'compose';

export const extrasOfParts: Readonly<Record<string, Extra>> = {
  machine: 'kubeadm',
  kubeadm: 'kubeadm',
  'cloud-init': 'kubeadm',
  compose: 'compose',
  'compose-machines': 'kubeadm',
};
