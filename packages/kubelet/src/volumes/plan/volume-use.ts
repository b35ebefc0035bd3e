// Which of a pod's volumes its containers use, as mounts or as block devices.

import type { Pod } from '@wherry/api';
import { everyContainer } from '../../podspec/pod-containers.ts';

export interface VolumeUse {
  readonly asFiles: ReadonlySet<string>;
  readonly asDevice: ReadonlySet<string>;
}

export function volumeUse(pod: Pod): VolumeUse {
  const containers = everyContainer(pod);
  return {
    asFiles: new Set(containers.flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name))),
    asDevice: new Set(containers.flatMap(({ volumeDevices = [] }) => volumeDevices.map(({ name }) => name))),
  };
}

/** Upstream's error when a volume's use does not match its volumeMode; undefined if it matches. */
export function volumeModeMismatch(volume: string, volumeMode: string | undefined, use: VolumeUse): string | undefined {
  const isBlock = volumeMode === 'Block';
  if (!(isBlock ? use.asFiles : use.asDevice).has(volume)) return undefined;
  const mode = isBlock ? 'Block' : 'Filesystem';
  return `volume ${volume} has volumeMode ${mode}, but is specified in ${isBlock ? 'volumeMounts' : 'volumeDevices'}`;
}
