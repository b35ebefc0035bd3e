// Which versions of the outside programs work on a machine. Those of Kubernetes follow its version skew policy.
import { isOfEtcd, type OutsideProgram } from '../../official/outside-programs.ts';

/** Whose API server the machines begin with. An upgradable one begins with the official 1.34. */
export type ControlPlane = 'wherry' | 'official' | 'upgradable';

/** kubeadm and kubectl may be one minor version from the API server: Wherry's 1.35, or an official 1.34 or 1.35. */
const toolMinors: Readonly<Record<ControlPlane, readonly string[]>> = {
  wherry: ['1.34', '1.35', '1.36'],
  official: ['1.34', '1.35'],
  upgradable: ['1.34'],
};

/** kubeadm 1.35.0 cannot upgrade a node whose kubeadm-flags.env has no flags, as its own first upgrade leaves it. */
const FAULTY_KUBEADM = '1.35.0';

/**
 * @param version such as `1.34.3`; undefined if the program prints none
 * @returns why the program does not suit, as the rest of a sentence; undefined if it does
 */
export function unsuitability(
  program: OutsideProgram,
  version: string | undefined,
  controlPlane: ControlPlane,
): string | undefined {
  if (version === undefined) return 'prints no version';
  if (program.startsWith('kubeadm') && version === FAULTY_KUBEADM) return `is ${version}, whose upgrades can fail`;
  const series = suitableSeries(program, controlPlane);
  if (series.some((each) => version.startsWith(`${each}.`))) return undefined;
  return `is ${version}, and machines need ${series.join(' or ')}`;
}

function suitableSeries(program: OutsideProgram, controlPlane: ControlPlane): readonly string[] {
  // Exercises use flags that Helm 4 has removed.
  if (program === 'helm' || isOfEtcd(program)) return ['3'];
  if (program === 'coredns' || program === 'crictl') return ['1'];
  if (program === 'kubeadm-1.35' || program === 'kubectl-1.35') return ['1.35'];
  if (program === 'kubeadm' || program === 'kubectl') return toolMinors[controlPlane];
  return controlPlane === 'upgradable' ? ['1.34'] : ['1.34', '1.35'];
}

export function controlPlaneOf(official: readonly OutsideProgram[], upgradable: boolean | undefined): ControlPlane {
  if (upgradable) return 'upgradable';
  return official.includes('kube-apiserver') ? 'official' : 'wherry';
}
