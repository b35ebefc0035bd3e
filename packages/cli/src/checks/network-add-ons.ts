import { type DaemonSet, objectKey } from '@wherry/api';
import { type Check, warn } from './check.ts';

/** A network add-on installs its CNI configuration through a volume of the host. Weave mounts all of /etc. */
function installsCni({ spec }: DaemonSet): boolean {
  return (spec?.template.spec?.volumes ?? []).some(({ name, hostPath }) => {
    const path = hostPath?.path ?? '';
    return /^\/etc\/cni(\/|$)/.test(path) || (path === '/etc' && name.includes('cni'));
  });
}

/** The kubelets of virtual nodes read the CNI configuration from the cluster's folder. */
export function checkNetworkAddOns(daemonSets: readonly DaemonSet[]): Check | undefined {
  const names = daemonSets.filter(installsCni).map(objectKey);
  if (names.length === 0) {
    return undefined;
  }
  return warn(
    'cni',
    `the DaemonSet ${names.join(', ')} has no effect: virtual nodes do not read /etc/cni/net.d`,
    'delete it, and use the machines of "wherry up --kubeadm"',
  );
}
