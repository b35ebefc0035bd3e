import type { EngineInfo } from './docker.ts';

export type Product = 'Docker' | 'Podman';

export const productOf = (info: EngineInfo | undefined): Product =>
  info?.Components?.some(({ Name }) => Name.startsWith('Podman')) ? 'Podman' : 'Docker';

export const isRootless = (info: EngineInfo): boolean => info.SecurityOptions?.includes('name=rootless') === true;

/** A user may have moved the snap's data root. It still reports the snap's base as its operating system. */
const isSnap = ({ DockerRootDir, OperatingSystem }: EngineInfo): boolean =>
  /^\/var\/snap\//.test(DockerRootDir ?? '') || /^Ubuntu Core/.test(OperatingSystem);

/** Why a kubelet cannot run its pods on this engine, wherever the engine is; undefined if it can. */
export function productProblem(info: EngineInfo): string | undefined {
  if (productOf(info) === 'Podman') {
    return 'the kubelet does not run pods on Podman itself';
  }
  // AppArmor refuses it: https://bugs.launchpad.net/snapd/+bug/1908448
  return isSnap(info) ? "Docker's snap refuses no-new-privileges, which every pod needs" : undefined;
}
