// Which of a pod's volumes its containers use, and as what.
import type { Pod } from '@wherry/api';

export interface VolumeUse {
  readonly asFiles: ReadonlySet<string>;
  readonly asDevice: ReadonlySet<string>;
}

export function volumeUse({ spec }: Pod): VolumeUse {
  const containers = [
    ...(spec?.initContainers ?? []),
    ...(spec?.containers ?? []),
    ...(spec?.ephemeralContainers ?? []),
  ];
  return {
    asFiles: new Set(containers.flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name))),
    asDevice: new Set(containers.flatMap(({ volumeDevices = [] }) => volumeDevices.map(({ name }) => name))),
  };
}

/** Upstream's words for a persistent volume that is used as what it is not; undefined if it is used right. */
export function misuse(volume: string, volumeMode: string | undefined, use: VolumeUse): string | undefined {
  const isBlock = volumeMode === 'Block';
  if (!(isBlock ? use.asFiles : use.asDevice).has(volume)) return undefined;
  const mode = isBlock ? 'Block' : 'Filesystem';
  return `volume ${volume} has volumeMode ${mode}, but is specified in ${isBlock ? 'volumeMounts' : 'volumeDevices'}`;
}
