// Which official programs may run beside Wherry's daemons: https://kubernetes.io/releases/version-skew-policy/
import { KUBERNETES_MINOR } from '@wherry/formats';
import type { OfficialComponent } from '../state/official.ts';

/** The oldest that kubeadm takes: MinExternalEtcdVersion in cmd/kubeadm/app/constants. */
const ETCD_VERSION_MIN = '3.5.24';

/** How many minor versions each component may be older and newer. No other daemon may be newer than the API server. */
const allowed: Readonly<Record<Exclude<OfficialComponent, 'etcd'>, readonly [older: number, newer: number]>> = {
  apiserver: [0, 1],
  scheduler: [1, 0],
  'controller-manager': [1, 0],
  kubelet: [3, 0],
};

/** @returns how the version is beyond the skew, as the rest of a sentence; undefined if it is within it */
export function skewOf(component: OfficialComponent, version: string): string | undefined {
  if (component === 'etcd') {
    const isOlder = version.localeCompare(ETCD_VERSION_MIN, 'en', { numeric: true }) < 0;
    return isOlder
      ? `is ${version}, and Kubernetes 1.${KUBERNETES_MINOR} needs ${ETCD_VERSION_MIN} or newer`
      : undefined;
  }
  const [older, newer] = allowed[component];
  const minor = Number(version.split('.')[1]);
  const isWithin = minor >= KUBERNETES_MINOR - older && minor <= KUBERNETES_MINOR + newer;
  return isWithin ? undefined : `is ${version}, which is beyond the version skew of Kubernetes 1.${KUBERNETES_MINOR}`;
}
