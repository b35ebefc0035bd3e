/** The parts of `npm run test:vm`, each with what it tests. README.md says more. */
export const vmParts: Readonly<Record<string, string>> = {
  cgroups: 'OOM kills and CPU quotas on cgroup v2',
  root: "the README's tour as root",
  reboot: '`wherry up` resumes a cluster after a reboot',
  member: "the README's tour as a member of the group `docker`",
  systemd: 'the systemd units on one host',
  join: 'a second machine joins by a token',
  ipvs: 'the cases of the data planes in a kernel with IPVS',
  'ipvs-cluster': 'a cluster in IPVS mode over VXLAN',
  machine: '`wherry up --kubeadm` as a member of the group `docker`',
  kubeadm: '`wherry node install` and `kubeadm join` by hand, beside Docker',
  'cloud-init': 'the cloud-init file makes a cluster of stock images that have the same NAT address',
  compose: 'docker-compose.yml under cgroup v2, with swap and AppArmor',
  'compose-machines': "the machines' compose file under cgroup v2, with swap and AppArmor",
  ufw: 'a cluster behind ufw',
  firewalld: 'a cluster behind firewalld',
  rootless: 'a cluster on rootless Docker',
};

/** The parts of each scenario of main.ts that has several. */
export const partsOnOneMachine: readonly (readonly string[])[] = [
  ['cgroups', 'root', 'reboot'],
  ['systemd', 'join'],
  ['ipvs', 'ipvs-cluster'],
  ['kubeadm', 'cloud-init'],
];

/** What the host must fetch or build for a part: the programs and image of machines, or the image of docker-compose.yml. */
export type Extra = 'kubeadm' | 'compose';

export const extrasOfParts: Readonly<Record<string, Extra>> = {
  machine: 'kubeadm',
  kubeadm: 'kubeadm',
  'cloud-init': 'kubeadm',
  compose: 'compose',
  'compose-machines': 'kubeadm',
};

/** A part's name for the runner and in the record. */
export const suiteOfPart = (part: string): string => `containers/vm/${part}`;
