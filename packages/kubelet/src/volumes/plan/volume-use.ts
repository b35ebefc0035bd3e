// Which of a pod's volumes its containers use, as mounts or as block devices.

import { claimNameOf, type Pod, type Volume } from '@wherry/api';
import { everyContainer } from '../../podspec/pod-containers.ts';

export const IN_USE_BY_ANOTHER_POD =
  'volume uses the ReadWriteOncePod access mode and is already in use by another pod';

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

/** A claim that several volumes of a pod name is mounted once, and must be writable if one of them is. */
export function onlyReadsClaim(pod: Pod, volume: Volume): boolean {
  const sharing = (pod.spec?.volumes ?? []).filter((other) => claimNameOf(pod, other) === claimNameOf(pod, volume));
  return sharing.every(({ persistentVolumeClaim }) => persistentVolumeClaim?.readOnly === true);
}

/** Upstream's error when a volume's use does not match its volumeMode; undefined if it matches. */
export function volumeModeMismatch(volume: string, volumeMode: string | undefined, use: VolumeUse): string | undefined {
  const isBlock = volumeMode === 'Block';
  if (!(isBlock ? use.asFiles : use.asDevice).has(volume)) {
    return undefined;
  }
  const mode = isBlock ? 'Block' : 'Filesystem';
  return `volume ${volume} has volumeMode ${mode}, but is specified in ${isBlock ? 'volumeMounts' : 'volumeDevices'}`;
}
