import { shippedPath } from '../bundles/invocation.ts';
import { NEXT_VERSION_FILE } from './installer/paths.ts';
import type { MachineCluster } from './machine-cluster.ts';

/** Says which kubeadm the machines of an upgradable cluster have got, and so which command upgrades them. */
export async function upgradeAdvice(cluster: MachineCluster): Promise<string> {
  const version = (await cluster.machine('control-plane-1').run(['cat', NEXT_VERSION_FILE])).trim();
  const minor = Number(version.split('.')[1]);
  const command = version.includes('-')
    ? `kubeadm 1.${minor} could not be downloaded, so kubeadm 1.${minor - 1} upgrades: "kubeadm upgrade apply ${version} --force"`
    : `apt-get has kubeadm 1.${minor}, which upgrades: "kubeadm upgrade apply ${version}"`;
  return `This cluster can be upgraded from the official programs to Wherry. ${cluster.quote('status')} tells which run.
${command}
All steps: ${shippedPath(cluster.context, 'docs/operate/kubeadm-upgrade.md')}`;
}
