// Which versions of the outside programs work on a machine. Those of Kubernetes follow its version skew policy.
import { KUBERNETES_MINOR } from '@wherry/formats';
import { isOfEtcd, minorOf, nextPrograms, type OutsideProgram, type Series } from '../../official/outside-programs.ts';

/** Whose API server the machines begin with. An upgradable one begins with the official one of the previous version. */
export type ControlPlane = 'wherry' | 'official' | 'upgradable';

export const seriesOf = (controlPlane: ControlPlane): Series =>
  controlPlane === 'upgradable' ? 'previous' : 'current';

const PREVIOUS = minorOf('previous');
const CURRENT = minorOf('current');

/** kubeadm and kubectl may be one minor version from the API server: Wherry's, or a current or previous official one. */
const toolMinors: Readonly<Record<ControlPlane, readonly string[]>> = {
  wherry: [PREVIOUS, CURRENT, `1.${KUBERNETES_MINOR + 1}`],
  official: [PREVIOUS, CURRENT],
  upgradable: [PREVIOUS],
};

/**
 * @param version such as `1.37.3`; undefined if the program prints none
 * @returns why the program does not suit, as the rest of a sentence; undefined if it does
 */
export function unsuitability(
  program: OutsideProgram,
  version: string | undefined,
  controlPlane: ControlPlane,
): string | undefined {
  if (version === undefined) {
    return 'prints no version';
  }
  const series = suitableSeries(program, controlPlane);
  if (series.some((each) => version.startsWith(`${each}.`))) {
    return undefined;
  }
  return `is ${version}, and machines need ${series.join(' or ')}`;
}

function suitableSeries(program: OutsideProgram, controlPlane: ControlPlane): readonly string[] {
  if (program === 'helm') {
    return ['4'];
  }
  if (isOfEtcd(program)) {
    return ['3'];
  }
  if (program === 'coredns' || program === 'crictl') {
    return ['1'];
  }
  if (nextPrograms.some((next) => next === program)) {
    return [CURRENT];
  }
  if (program === 'kubeadm' || program === 'kubectl') {
    return toolMinors[controlPlane];
  }
  return controlPlane === 'upgradable' ? [PREVIOUS] : [PREVIOUS, CURRENT];
}

export function controlPlaneOf(official: readonly OutsideProgram[], upgradable: boolean | undefined): ControlPlane {
  if (upgradable) {
    return 'upgradable';
  }
  return official.includes('kube-apiserver') ? 'official' : 'wherry';
}
